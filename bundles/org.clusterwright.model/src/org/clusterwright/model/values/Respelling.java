package org.clusterwright.model.values;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** How a design writes a value that somebody wrote as other programs take it. Empty lists mean: no idea. */
public final class Respelling {
	private static final Pattern SIZE = Pattern.compile("(?i)([0-9]{1,12}(?:\\.[0-9]{1,6})?)([kmgtp])(i?)(b?)");
	private static final Pattern TIME = Pattern.compile("(?i)([0-9]{1,9}(?:\\.[0-9]{1,3})?)"
			+ "(?:(ms|msecs?|milliseconds?)|(s|secs?|seconds?)|(m|mins?|minutes?)|(h|hrs?|hours?)|(d|days?))");
	private static final List<Long> MILLIS = List.of(1L, 1_000L, 60_000L, 3_600_000L, 86_400_000L);
	private static final List<String> BINARY = List.of("B", "KiB", "MiB", "GiB", "TiB");
	private static final List<String> DECIMAL = List.of("B", "kB", "MB", "GB", "TB");

	private Respelling() {
	}

	/** The end of a message: "write a or b", or {@code otherwise}. */
	static String advice(List<String> spellings, String otherwise) {
		return spellings.isEmpty() ? otherwise : "write " + String.join(" or ", spellings);
	}

	/** A bare G means GiB to LVM and GB on a disk's label, so it has two. */
	public static List<String> size(String text) {
		Matcher size = SIZE.matcher(text);
		if (!size.matches()) {
			return List.of();
		}
		BigDecimal number = new BigDecimal(size.group(1));
		int power = "kmgtp".indexOf(size.group(2).toLowerCase(Locale.ROOT)) + 1;
		boolean binary = !size.group(3).isEmpty();
		return Stream.of(whole(number, power, 1024, BINARY).filter(_ -> binary || size.group(4).isEmpty()),
				whole(number, power, 1000, DECIMAL).filter(_ -> !binary)).flatMap(Optional::stream).toList();
	}

	/** In the largest unit that needs no fraction. A binary fraction such as 0.1GiB has none, and is rounded up. */
	private static Optional<String> whole(BigDecimal number, int power, int base, List<String> units) {
		BigDecimal value = number;
		int unit = power;
		while (unit >= units.size() || value.stripTrailingZeros().scale() > 0 && unit > Math.max(0, power - 2)) {
			value = value.multiply(BigDecimal.valueOf(base));
			unit--;
		}
		return Optional.of(value.setScale(0, RoundingMode.CEILING).toPlainString() + units.get(unit));
	}

	public static List<String> duration(String text) {
		Matcher time = TIME.matcher(text);
		if (!time.matches()) {
			return List.of();
		}
		int unit = Stream.of(0, 1, 2, 3, 4).filter(i -> time.group(i + 2) != null).findFirst().orElseThrow();
		long millis = new BigDecimal(time.group(1)).multiply(BigDecimal.valueOf(MILLIS.get(unit))).longValue();
		int best = Math.min(unit, 3);
		while (millis % MILLIS.get(best) != 0) {
			best--;
		}
		return List.of(millis / MILLIS.get(best) + List.of("ms", "s", "min", "h").get(best));
	}

	/** Windows uses hyphens, Cisco dots, and labels nothing. */
	public static List<String> mac(String text) {
		String digits = text.matches("\\p{XDigit}{1,2}(?:[:-]\\p{XDigit}{1,2}){5}")
				? text.replaceAll("\\b(\\p{XDigit})\\b", "0$1").replaceAll("[:-]", "") : text.replaceAll("[.-]", "");
		return digits.matches("\\p{XDigit}{12}") ? List.of(digits.replaceAll("(..)(?!$)", "$1:")) : List.of();
	}

	/** A netmask in place of the prefix length, or the address of a host in place of the subnet's. */
	public static List<String> subnet(String text) {
		String[] parts = text.split("/", -1);
		try {
			if (parts.length == 2 && parts[1].matches("[0-9]{1,3}")) {
				Address address = Address.parseAny(parts[0]);
				int prefix = Integer.parseInt(parts[1]);
				return prefix > address.version().width() ? List.of()
						: List.of(Cidr.around(address, prefix).toString());
			}
			Address mask = Address.parse(parts.length == 2 ? parts[1] : "");
			Cidr subnet = Cidr.around(Address.parse(parts[0]), Long.bitCount(mask.bits()));
			return subnet.netmask().equals(mask) ? List.of(subnet.toString()) : List.of();
		} catch (IllegalArgumentException e) {
			return List.of();
		}
	}

	/** An address that was copied with its prefix length, or padded with zeros. */
	public static List<String> address(String text) {
		String plain = text.replaceFirst("/[0-9.]++$", "").replaceAll("(?<![0-9a-f:])0++(?=[0-9])", "");
		try {
			return plain.equals(text) ? List.of() : List.of(Address.parseAny(plain).toString());
		} catch (IllegalArgumentException e) {
			return List.of();
		}
	}

	public static List<String> count(String text) {
		return text.matches("0[0-9]++") ? List.of(text.replaceFirst("^0+(?=.)", "")) : List.of();
	}
}
