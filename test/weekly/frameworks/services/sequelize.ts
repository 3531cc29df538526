// With BUG, the payment is written outside the transaction.

import { DataTypes, Sequelize } from 'sequelize';
import { consumeOrders } from './consume';

const sequelize = new Sequelize(process.env.DATABASE_URL!, {
  logging: false,
  define: { timestamps: false, freezeTableName: true },
});
const Inbox = sequelize.define('inbox', { event_id: { type: DataTypes.TEXT, primaryKey: true } });
const Payment = sequelize.define('payments', { event_id: { type: DataTypes.TEXT, allowNull: false } });

function pay(eventId: string): Promise<void> {
  return sequelize.transaction(async (transaction) => {
    if (await Inbox.findByPk(eventId, { transaction })) return;
    await Inbox.create({ event_id: eventId }, { transaction });
    await Payment.create({ event_id: eventId }, process.env.BUG ? {} : { transaction });
  });
}

sequelize.sync().then(() => consumeOrders(pay));
