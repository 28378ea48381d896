package org.clusterwright.model.effective;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.model.design.DesignPackage;
import org.clusterwright.model.design.Guest;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.values.Size;

/** A guest's UEFI variables and the state of its TPM: whether it has them, and where all of its nodes find them. */
public final class GuestStates {
	public static final String TPM = "tpm";
	/** Where libvirt keeps the state of all TPMs. */
	public static final String TPM_DIRECTORY = "/var/lib/libvirt/swtpm";
	/** The two slots of a store. */
	public static final Size LEAST_SIZE = Size.ofBytes(4 * Size.MIB);

	private static final Pattern COMMENT = Pattern.compile("(?s)<!--.*?-->");
	private static final Pattern RAW_TPM = Pattern.compile("(?s)<tpm[\\s>].*?</tpm");
	private static final Pattern RAW_UEFI = Pattern.compile("<nvram[\\s>/]|<loader\\s[^>]*pflash");

	private GuestStates() {
	}

	/** Whether the definition gets a TPM of ours. */
	public static Effective<Boolean> tpm(EffectiveGuest guest) {
		Guest design = guest.design();
		Optional<Effective<String>> windows = guest.windows11().filter(_ -> rawTpm(design).isEmpty());
		return Settings.flag(design, TPM).or(() -> windows.map(
				os -> Effective.derived(true, design, "Windows 11 needs a TPM", os.origin())))
				.orElseGet(() -> guest.flag(TPM));
	}

	/** Its first TPM in raw XML. */
	public static Optional<Effective<String>> rawTpm(Guest design) {
		return raw(design, RAW_TPM).findFirst();
	}

	/** Why it has a TPM whose state libvirt keeps on the node, if it has one. */
	public static Optional<Origin> emulatedTpm(EffectiveGuest guest) {
		return Optional.of(tpm(guest)).filter(Effective::value).map(Effective::origin).or(() -> rawTpm(guest.design())
				.filter(xml -> xml.value().contains("emulator") && !xml.value().contains("<source"))
				.map(Effective::origin));
	}

	/** Why it has UEFI variables, if it has them. */
	public static Optional<Origin> variables(EffectiveGuest guest) {
		return guest.uefi().or(() -> raw(guest.design(), RAW_UEFI).findFirst()).map(Effective::origin);
	}

	/** Whether it has anything to store. */
	public static boolean hasState(EffectiveGuest guest) {
		return guest.libvirt().hasUefi() && (variables(guest).isPresent() || emulatedTpm(guest).isPresent());
	}

	/**
	 * The device or file that carries its state from node to node. Without {@code state-on}, that is a file beside its
	 * definition if all nodes mount that directory, or else beside the first of its images that follows it.
	 */
	public static Optional<Effective<String>> store(EffectiveCluster cluster, EffectiveGuest guest) {
		if (!hasState(guest)) {
			return Optional.empty();
		} else if (guest.stateDisk().isPresent() || cluster.nodes().size() < 2) {
			return guest.stateDisk().map(EffectiveGuest.Disk::device);
		}
		return Optional.of(cluster.guests().definitions(guest.design()))
				.filter(directory -> cluster.volumes().sharedAt(directory.value() + "/").isPresent())
				.or(() -> imageDirectory(cluster, guest)).map(directory -> Effective.derived(
						directory.value() + "/" + guest.uuid().value().toLowerCase(Locale.ROOT) + ".state",
						guest.design(), "a file beside the guest's own, named after its UUID", directory.origin()));
	}

	private static Optional<Effective<String>> imageDirectory(EffectiveCluster cluster, EffectiveGuest guest) {
		List<String> local = new ArrayList<>(List.of("/dev/"));
		services(cluster, guest).flatMap(service -> service.setup(SetupClause.LOCAL_PATH).stream())
				.forEach(path -> local.add(path.value().replaceFirst("/*$", "/")));
		return guest.diskPaths().stream().filter(path -> local.stream().noneMatch((path.value() + "/")::startsWith))
				.map(path -> path.map(text -> text.replaceFirst("/[^/]*$", "")))
				.filter(directory -> Guests.isDirectory(directory.value())).findFirst();
	}

	private static Stream<EffectiveService> services(EffectiveCluster cluster, EffectiveGuest guest) {
		return cluster.services().all().stream().filter(service -> service.guest().orElse(null) == guest.design());
	}

	/** The service that can run the guest on another node, if the guest would find none of its state there. */
	public static Optional<EffectiveService> losingService(EffectiveCluster cluster, EffectiveGuest guest) {
		if (!hasState(guest) || store(cluster, guest).isPresent()) {
			return Optional.empty();
		}
		return services(cluster, guest).filter(service -> service.nodes().size() > 1).findFirst();
	}

	private static Stream<Effective<String>> raw(Guest design, Pattern element) {
		return Statements.all(design, Raw.class).stream().filter(raw -> raw.getText() != null)
				.flatMap(raw -> element.matcher(COMMENT.matcher(raw.getText()).replaceAll("")).results()
						.map(MatchResult::group).map(xml -> Effective.set(xml, raw, DesignPackage.Literals.RAW__TEXT)));
	}
}
