package org.clusterwright.model.why;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoField;
import java.time.temporal.ChronoUnit;
import java.time.temporal.IsoFields;
import java.time.temporal.TemporalField;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.clusterwright.model.config.ConfigElement;

/** Decides a date_expression at one moment. */
record DateRules(OffsetDateTime now) {
	private static final Map<String, TemporalField> FIELDS = Map.of("seconds", ChronoField.SECOND_OF_MINUTE,
			"minutes", ChronoField.MINUTE_OF_HOUR, "hours", ChronoField.HOUR_OF_DAY,
			"monthdays", ChronoField.DAY_OF_MONTH, "weekdays", ChronoField.DAY_OF_WEEK,
			"yeardays", ChronoField.DAY_OF_YEAR, "months", ChronoField.MONTH_OF_YEAR, "years", ChronoField.YEAR,
			"weeks", IsoFields.WEEK_OF_WEEK_BASED_YEAR, "weekyears", IsoFields.WEEK_BASED_YEAR);
	private static final List<ChronoUnit> UNITS = List.of(ChronoUnit.YEARS, ChronoUnit.MONTHS, ChronoUnit.WEEKS,
			ChronoUnit.DAYS, ChronoUnit.HOURS, ChronoUnit.MINUTES, ChronoUnit.SECONDS);
	private static final Pattern TIME = Pattern.compile("([-0-9W]+)(?:[ T]([0-9:]+) ?(Z|[+-][0-9:]+)?)?");

	/** Empty for any other expression. One that cannot be read does not hold, and so is never blamed. */
	Optional<Boolean> holds(ConfigElement test) {
		if (!test.tag().equals("date_expression")) {
			return Optional.empty();
		}
		try {
			Optional<OffsetDateTime> start = test.value("start").map(this::time);
			Optional<OffsetDateTime> end = test.value("end").map(this::time)
					.or(() -> test.child("duration").flatMap(duration -> start.map(from -> after(from, duration))));
			return Optional.of(switch (test.value("operation").orElse("in_range")) {
				case "gt" -> start.filter(now::isAfter).isPresent();
				case "lt" -> end.filter(now::isBefore).isPresent();
				case "in_range" -> start.or(() -> end).isPresent() && start.filter(now::isBefore).isEmpty()
						&& end.filter(now::isAfter).isEmpty();
				default -> test.child("date_spec").filter(this::matches).isPresent();
			});
		} catch (DateTimeException | NumberFormatException e) {
			return Optional.of(false);
		}
	}

	private boolean matches(ConfigElement spec) {
		return spec.value("moon").isEmpty() && FIELDS.keySet().stream().allMatch(name -> spec.value(name).map(range -> {
			List<String> ends = List.of(range.split("-", -1));
			int value = now.get(FIELDS.get(name));
			return (ends.getFirst().isEmpty() || value >= Integer.parseInt(ends.getFirst()))
					&& (ends.getLast().isEmpty() || value <= Integer.parseInt(ends.getLast()));
		}).orElse(true));
	}

	private static OffsetDateTime after(OffsetDateTime start, ConfigElement duration) {
		OffsetDateTime end = start;
		for (ChronoUnit unit : UNITS) {
			end = end.plus(Integer.parseInt(duration.value(unit.name().toLowerCase(Locale.ROOT)).orElse("0")), unit);
		}
		return end;
	}

	private OffsetDateTime time(String text) {
		Matcher parts = TIME.matcher(text.strip());
		if (!parts.matches()) {
			throw new DateTimeException(text);
		}
		String day = parts.group(1);
		DateTimeFormatter form = day.contains("W") ? DateTimeFormatter.ISO_WEEK_DATE
				: day.matches("[0-9]{4}-[0-9]{3}") ? DateTimeFormatter.ISO_ORDINAL_DATE
				: day.contains("-") ? DateTimeFormatter.ofPattern("u-M-d") : DateTimeFormatter.BASIC_ISO_DATE;
		return OffsetDateTime.of(LocalDate.parse(day, form),
				parts.group(2) == null ? LocalTime.MIDNIGHT : LocalTime.parse(parts.group(2)),
				parts.group(3) == null ? now.getOffset() : ZoneOffset.of(parts.group(3)));
	}
}
