package org.clusterwright.formats.stacks;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import org.clusterwright.formats.drbd.DrbdVersions;
import org.clusterwright.formats.ifcfg.Ifcfg;
import org.clusterwright.formats.ifcfg.IfcfgTranslations;
import org.clusterwright.formats.ifupdown.InterfacesFile;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.ImportableFormat;
import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.effective.DrbdDialect;
import org.clusterwright.model.effective.Packaging;
import org.clusterwright.model.guesses.ImportGuess;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.stack.pacemaker.Vendor;
import org.clusterwright.model.text.WordList;

/** Works out which stack some files come from. */
public final class StackDetection {
	/** A crm report's file about the system. Import over SSH puts the programs' versions there too. */
	public static final String SYSINFO = "/etc/sysinfo.txt";

	private static final Pattern DEBIAN_PATH = Pattern
			.compile("value=\"/(?:usr/lib/postgresql/|etc/postgresql/|etc/mysql/|etc/apache2/apache2\\.conf)");

	private final List<String> reasons = new ArrayList<>();
	private List<StackName> stacks = StackName.withSystem();

	private StackDetection() {
	}

	/** Whether a file is needed only because it names the distribution. A crm report has that in sysinfo.txt. */
	public static boolean namesTheSystem(String path) {
		return NamedSystem.FILES.contains(path);
	}

	/** The stack that the user has chosen, with the versions that the files show if it needs them. */
	public static StackChoice chosen(StackName name, List<FoundFile> files) {
		return name.hasSystem() ? StackChoice.chosen(name) : new OtherSystem(files).choice(false, "it was chosen");
	}

	/**
	 * The cluster's own configuration counts most, then the distribution, then what Pacemaker and its handlers show, then the kinds of the other files, then DRBD's syntax.
	 * If nothing tells, it is the usual stack.
	 */
	public static StackChoice choose(List<FoundFile> files) {
		StackDetection detection = new StackDetection();
		Optional<PacemakerOnCman> older = PacemakerOnCman.in(files);
		if (older.filter(PacemakerOnCman::isInUse).isPresent()) {
			return new OtherSystem(files).choice(false, older.get().reason());
		} else if (older.isPresent()) {
			detection.preferIf(s -> s.family() == StackFamily.PACEMAKER, older.get().reason());
		}
		detection.prefer(s -> Math.min(1, read(s, files, ImportableFormat::listsNodes)), "the files are those of a Pacemaker cluster");
		if (detection.stacks.equals(List.of(StackName.RHCS3))) {
			return new StackChoice(StackName.RHCS3, false, "no other stack reads the cluster's configuration file");
		}
		Optional<NamedSystem> named = NamedSystem.in(files);
		if (named.filter(NamedSystem::hasStack).isPresent()) {
			return new StackChoice(named.get().nearest().stack(), false, named.get().file().fileName() + " names it");
		}
		if (!detection.stacks.contains(StackName.RHCS3)) {
			Optional<StackChoice> other = new OtherSystem(files).choice();
			if (other.isPresent()) {
				return other.get();
			}
		}
		// Ubuntu had ifupdown before netplan, and only Debian's stacks read its file.
		if (named.filter(system -> system.vendor() == Vendor.UBUNTU).isPresent() && read(StackName.DEBIAN12, files, InterfacesFile.class::isInstance) > 0) {
			detection.preferIf(s -> s == StackName.DEBIAN12, "this Ubuntu still uses ifupdown");
		}
		named.ifPresent(system -> detection.preferIf(system.nearest().stack()::equals, "it is the nearest stack to the distribution that the sources name"));
		detection.weighSigns(files);
		return detection.guess(files);
	}

	/** Writes into the draft which parts of a choice these files do not state. */
	public static void markGuesses(StackChoice choice, List<FoundFile> files, DesignDraft draft) {
		if (choice.versions().isPresent()) {
			new OtherSystem(files).markGuesses(draft.design());
		} else if (choice.guessed() && choice.name().family() == StackFamily.PACEMAKER) {
			ImportGuess.STACK.addTo(draft.design());
		}
	}

	private void weighSigns(List<FoundFile> files) {
		if (files.stream().anyMatch(StackSigns::callsPacemaker)) {
			preferIf(s -> s.family() == StackFamily.PACEMAKER, "DRBD's handlers call Pacemaker");
		}
		StackSigns.pacemakerVersion(files).ifPresent(version -> StackSigns.builtFor(version)
				.ifPresent(built -> preferIf(built::equals, "the CIB's dc-version is " + version)));
		// One file by itself stays on the stack that can write it again.
		if (files.stream().filter(IfcfgTranslations::isIfcfg).count() > 1 && files.stream().anyMatch(StackSigns::isIfcfgOfEl7OrLater)) {
			preferIf(s -> s == StackName.EL9, "the ifcfg files are those of EL7 or later");
		}
		prefer(s -> read(s, files, format -> true), "the kinds of files fit it best");
		if (read(StackName.RHCS3, files, Ifcfg.class::isInstance) > 0) {
			preferIf(s -> s == StackName.RHCS3 || s == StackName.EL9, "there are ifcfg files");
		}
		preferIf(s -> Stacks.named(s).wrapsFencePeer() && files.stream().anyMatch(f -> f.text().contains("/etc/drbd/crm-fence-peer")), "DRBD's handlers are those of that stack");
		preferIf(s -> Stacks.named(s).packaging().format() == Packaging.Format.DEB && files.stream().anyMatch(f -> f.text().contains("logfile: /var/log/corosync/")), "corosync logs to /var/log/corosync, as on Debian");
		if (files.stream().anyMatch(file -> DEBIAN_PATH.matcher(file.text()).find())) {
			preferIf(s -> Stacks.named(s).packaging().format() == Packaging.Format.DEB,
					"the resources use Debian's paths");
		}
		DrbdDialect drbd = DrbdVersions.oldestFor(files);
		if (drbd != DrbdDialect.V8_3) {
			preferIf(s -> Stacks.named(s).drbd() == drbd, "the DRBD files are written for version " + (drbd.hasMesh() ? "9" : "8.4"));
		} else if (files.stream().anyMatch(StackSigns::hasHandlersOfDrbd8)) {
			preferIf(s -> Stacks.named(s).drbd() == DrbdDialect.V8_4, "crm-fence-peer.sh is for DRBD 8 (el9 has DRBD 9, which needs crm-fence-peer.9.sh)");
		}
		if (files.stream().anyMatch(StackSigns::needsEl10)) {
			preferIf(s -> s == StackName.EL10, "the fencing properties have the names of Pacemaker 3.0.2");
		}
	}

	private StackChoice guess(List<FoundFile> files) {
		if (stacks.size() > 1) {
			reasons.add("the files fit " + WordList.of(stacks) + " alike");
		}
		if (stacks.getFirst() == StackName.RHCS3 && files.stream().anyMatch(StackSigns::isIfcfgOfEl7OrLater)) {
			reasons.add("only rhcs3 writes ifcfg files, but these look like EL7 or later, and el9 turns them into keyfiles");
		}
		return new StackChoice(stacks.getFirst(), true, String.join("; ", reasons));
	}

	private void preferIf(Predicate<StackName> fits, String reason) {
		prefer(s -> fits.test(s) ? 1L : 0L, reason);
	}

	private void prefer(Function<StackName, Long> score, String reason) {
		List<StackName> best = best(stacks, score);
		if (best.size() < stacks.size()) {
			reasons.add(reason);
		}
		stacks = best;
	}

	private static long read(StackName stack, List<FoundFile> files, Predicate<ImportableFormat> which) {
		List<ImportableFormat> formats = NativeFormats.importable(stack).stream().filter(which).toList();
		return files.stream().filter(file -> formats.stream().anyMatch(f -> (file.alone() || f.wants(file.path())) && f.recognises(file))).count();
	}

	private static List<StackName> best(List<StackName> stacks, Function<StackName, Long> score) {
		return stacks.size() == 1 ? stacks : stacks.stream().collect(Collectors.groupingBy(score, TreeMap::new, Collectors.toList())).lastEntry().getValue();
	}
}
