package org.clusterwright.core.editing.edits;

import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Set;
import java.util.UUID;

import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Guest;
import org.clusterwright.model.design.GuestNic;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.EffectiveGuest;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.values.Mac;

/**
 * The serial numbers, UUIDs and MAC addresses of new things. Names would not do as their source, because two clusters
 * often have the same ones. They are written into the design, so generating stays reproducible.
 *
 * @param seed the same one gives the same values, so that a preview keeps them
 */
public record Identities(String seed) {
	/** The key under which the answers to {@code new}, or the entries of an Add, hold the seed. */
	public static final String SEED = "seed";

	private static final int SERIAL_DIGITS = 16;
	private static final int MAC_DIGITS = 6;

	public static String newSeed() {
		return UUID.randomUUID().toString();
	}

	/**
	 * @param subject tells the things of one seed apart
	 * @param count   at most 32
	 */
	public String digits(String subject, int count) {
		return uuid(subject).replace("-", "").substring(0, count);
	}

	/** Of a SCSI disk. */
	public String serial(String subject) {
		return digits(subject, SERIAL_DIGITS);
	}

	private String uuid(String subject) {
		return UUID.nameUUIDFromBytes((seed + subject).getBytes(StandardCharsets.UTF_8)).toString();
	}

	public void give(Guest guest, String subject) {
		Parameters.set(guest, "uuid", uuid(subject));
	}

	/** @param taken gets the new address */
	public void give(GuestNic nic, String subject, Set<Mac> taken) {
		Mac mac;
		int attempt = 0;
		do {
			byte[] end = HexFormat.of().parseHex(digits(subject + " mac " + attempt++, MAC_DIGITS));
			mac = new Mac("52:54:00:" + HexFormat.ofDelimiter(":").formatHex(end));
		} while (!taken.add(mac));
		nic.setMac(mac);
	}

	/** The addresses of a design's guests, whether they are set or derived. */
	public static Set<Mac> macs(Cluster design) {
		Set<Mac> macs = new HashSet<>();
		for (EffectiveGuest guest : Stacks.effective(design).guests().all()) {
			guest.nics().forEach(nic -> macs.add(nic.mac().value()));
		}
		return macs;
	}
}
