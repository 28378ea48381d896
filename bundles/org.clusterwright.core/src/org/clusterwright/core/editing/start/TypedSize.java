package org.clusterwright.core.editing.start;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.clusterwright.model.values.Size;

/** Sizes as they appear on labels and in lsblk: 1.92 TB, 894.3G. */
final class TypedSize {
	private static final Pattern FORM = Pattern.compile("([0-9]{1,6}(?:\\.[0-9]{1,3})?) ?([MGT])(IB|B)?");
	private static final long EXTENT = 4 * Size.MIB;

	private TypedSize() {
	}

	/** Fractions are rounded down to a whole number of the next smaller unit. */
	static Size parse(String text) {
		Matcher typed = FORM.matcher(text.toUpperCase(Locale.ROOT));
		if (!typed.matches()) {
			return Size.parse(text.matches("[0-9]{10,}") ? text + "B" : text);
		}
		boolean decimal = "B".equals(typed.group(3));
		BigDecimal number = new BigDecimal(typed.group(1));
		int unit = "KMGT".indexOf(typed.group(2));
		if (number.stripTrailingZeros().scale() > 0) {
			number = number.multiply(BigDecimal.valueOf(decimal ? 1000 : 1024));
			unit--;
		}
		return Size.parse(number.longValue() + (decimal ? "kMGT".charAt(unit) + "B" : "KMGT".charAt(unit) + "iB"));
	}

	/** For memory, partitions and volumes, where "8 GB" means 8 GiB. Rounded up to whole LVM extents. */
	static Size binary(String text) {
		long bytes = parse(text.replaceFirst("(?i)([MGT])B$", "$1")).bytes();
		return Size.ofBytes(Math.max(bytes, Math.ceilDiv(bytes, EXTENT) * EXTENT));
	}
}
