package org.clusterwright.core.diagram;

import java.util.List;
import org.clusterwright.model.effective.EffectiveVolume;
import org.clusterwright.model.values.Size;

/** Amounts of bytes for people: in powers of 1024. */
final class Sizes {
	private static final List<String> UNITS = List.of("B", "KiB", "MiB", "GiB", "TiB");

	private Sizes() {
	}

	/** With at most one digit behind the point: 401.5GiB. */
	static String rounded(long bytes) {
		double amount = bytes;
		int unit = 0;
		while (amount >= 1024 && unit < UNITS.size() - 1) {
			amount /= 1024;
			unit++;
		}
		String text = Decimals.of(amount, 1);
		return (text.endsWith(".0") ? text.substring(0, text.length() - 2) : text) + UNITS.get(unit);
	}

	/** The size that the design asks for. A share is in words, not as lvcreate spells it. */
	static String requested(EffectiveVolume volume) {
		var size = volume.size().value();
		return size.bytes().isPresent() ? rounded(size.bytes().getAsLong())
				: "(" + size.amount().replace("100%FREE", "rest").replace("FREE", " of rest").replace("VG", "") + ")";
	}

	/** As the language writes it where that is short, else rounded with the bytes behind. */
	static String exact(long bytes) {
		String text = Size.ofBytes(bytes).text();
		return text.equals(rounded(bytes)) ? text : rounded(bytes) + " (" + bytes + " B)";
	}
}
