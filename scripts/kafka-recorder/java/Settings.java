import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the settings and durations of a schedule as Kafka wants them. */
final class Settings {
  private static final Pattern DURATION = Pattern.compile("(\\d+)(ms|s|m|min|h|d)");
  private static final Map<String, Long> UNITS =
      Map.of("ms", 1L, "s", 1_000L, "m", 60_000L, "min", 60_000L, "h", 3_600_000L, "d", 86_400_000L);

  private static final Map<String, String> ASSIGNORS = Map.of(
      "range", "RangeAssignor",
      "roundrobin", "RoundRobinAssignor",
      "sticky", "StickyAssignor",
      "cooperative-sticky", "CooperativeStickyAssignor");

  private Settings() {}

  /** The value of each setting, with durations as numbers in the unit that the name says. */
  static Map<String, String> of(JsonNode given) {
    Map<String, String> settings = new HashMap<>();
    given.properties().forEach(setting -> {
      String name = setting.getKey();
      String text = setting.getValue().asText();
      boolean isDuration = DURATION.matcher(text).matches();
      long unit = name.endsWith(".minutes") ? UNITS.get("min") : 1;
      settings.put(name, isDuration ? String.valueOf(milliseconds(text) / unit) : text);
    });
    settings.computeIfPresent("partition.assignment.strategy", (name, list) -> Stream.of(list.split(" *, *"))
        .map(assignor -> "org.apache.kafka.clients.consumer." + ASSIGNORS.get(assignor))
        .collect(Collectors.joining(",")));
    return settings;
  }

  static long milliseconds(String duration) {
    Matcher matcher = DURATION.matcher(duration);
    if (!matcher.matches()) throw new IllegalArgumentException("This is no duration: " + duration);
    return Long.parseLong(matcher.group(1)) * UNITS.get(matcher.group(2));
  }
}
