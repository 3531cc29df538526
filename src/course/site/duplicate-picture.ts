// The picture on the first screen of the bundled course: one record is delivered twice, so Boris pays twice.

import type { LocalText } from '../../common/model/text.ts';
import { renderBilingual } from './course-markup.ts';

const labels = {
  first: { en: 'charges, then crashes', ru: 'списал и упал' },
  second: { en: 'restarts, charges again', ru: 'поднялся, списал снова' },
  customer: { en: 'Boris', ru: 'Борис' },
  caption: { en: 'One order, two payments', ru: 'Один заказ — два платежа' },
} satisfies Record<string, LocalText>;

/** `src/page/course/duplicate-picture.css` arranges these boxes and draws the arrows. */
export function renderDuplicatePicture(): string {
  const payment = `${renderBilingual(labels.customer)} 300`;
  return `<figure class="duplicate">
<div aria-hidden="true">
<b>Kafka</b><b>billing</b><b>PostgreSQL</b>
<code class="record">order-2</code>
<p>${renderBilingual(labels.first)}</p><code>✓ ${payment}</code>
<p>${renderBilingual(labels.second)}</p><code class="extra">✗ ${payment}</code>
</div>
<figcaption>${renderBilingual(labels.caption)}</figcaption>
</figure>`;
}
