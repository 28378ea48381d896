package org.clusterwright.model.effective;

import org.clusterwright.model.values.Size;

/** What differs between generations of mdadm, and of the boot loader that reads its arrays. */
public enum RaidDialect {
	/** mdadm 3.2 and GRUB 0.97. */
	MDADM_3,
	/** mdadm 4 and GRUB 2. */
	MDADM_4;

	private static final long BLOCK = 4 * Size.KIB;
	private static final long MIRROR_UNIT = 64 * Size.KIB;

	/**
	 * How many bytes of a member hold data (md(4), and super1.c of mdadm).
	 *
	 * @param chunk in bytes; 0 for a level without stripes
	 */
	long data(long bytes, String metadata, long chunk) {
		return switch (metadata) {
			case "0.90" -> (bytes & -MIRROR_UNIT) - MIRROR_UNIT;
			case "1.0" -> (bytes & -BLOCK) - 2 * BLOCK - (this == MDADM_3 ? 0 : BLOCK + bitmapSpace(bytes));
			default -> bytes - (this == MDADM_3 ? Size.MIB : dataOffset(bytes, chunk));
		};
	}

	/** A mirror's size, which mdadm 4 rounds down in case it is ever reshaped. */
	long mirror(long bytes) {
		return this == MDADM_3 ? bytes : bytes & -MIRROR_UNIT;
	}

	/** Room for the superblock, a bitmap and, up to 128 MiB, a thousandth of the member for reshaping. */
	private static long dataOffset(long bytes, long chunk) {
		long headroom = 128 * Size.MIB;
		while (headroom * 1024 > bytes && headroom > 0 && headroom >= 4 * chunk) {
			headroom /= 2;
		}
		return Math.ceilDiv(3 * BLOCK + bitmapSpace(bytes) + headroom, Size.MIB) * Size.MIB;
	}

	private static long bitmapSpace(long bytes) {
		return bytes >= 200 * Size.GIB ? 128 * Size.KIB : bytes > 8 * Size.GIB ? 64 * Size.KIB : BLOCK;
	}

	/** Whether the boot loader assembles arrays. Otherwise it reads one member as a plain partition, as the firmware always does. */
	public boolean bootsFromAnyArray() {
		return this == MDADM_4;
	}

	/** Whether an array with members of 100 GiB or more gets a write-intent bitmap unless it is refused. */
	public boolean addsBitmap() {
		return this == MDADM_4;
	}
}
