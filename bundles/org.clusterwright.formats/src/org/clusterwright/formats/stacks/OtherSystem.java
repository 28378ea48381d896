package org.clusterwright.formats.stacks;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

import org.clusterwright.formats.corosync.CorosyncConf;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.osrelease.OsRelease;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.effective.ClusterVersions;
import org.clusterwright.model.guesses.ImportGuess;

/** Whether a Pacemaker cluster runs on a system that has no stack, and with which versions. */
final class OtherSystem {
	/** @param source where the version is from; empty if it is a guess */
	private record Found(String version, String source) {
		String told(String program) {
			return program + " " + version + " (" + (source.isEmpty() ? "a guess; check it" : source) + ")";
		}
	}

	private static final Pattern VERSION = Pattern.compile("\\A(" + ClusterVersions.FORM + ")");
	/** A code name in its place is that of testing, from which Ubuntu is made. */
	private static final Pattern VERSION_OF_DEBIAN = Pattern.compile("\\A([0-9.]{1,8})");
	private static final Pattern FEATURES_OF_1 = Pattern.compile("crm_feature_set=[\"']3\\.0\\.");
	private static final Pattern OLD_PROMOTION = Pattern.compile("role=\"(?:Master|Slave)\"|<master ");
	private static final Pattern NEW_ROLE = Pattern.compile("role=\"(?:Promoted|Unpromoted)\"");
	/** SUSE appends a date. The releases of EL that have a stack say so. */
	private static final Pattern FOREIGN_BUILD = Pattern.compile("\\+20[0-9]{6}|\\.el[5-8](?![0-9])|\\.fc[0-9]");
	private static final Pattern OLD_PCS = Pattern.compile("pcs cluster setup .{0,200}--name\\b");
	private static final Pattern SUSE_AGENT = Pattern.compile("provider=[\"']suse[\"']");
	private static final Pattern COROSYNC_1 = Pattern
			.compile("\"cluster-infrastructure\"\\s++value=\"(?:cman|(?:classic )?openais)");
	private static final Pattern WITH_PACEMAKER_1 = Pattern
			.compile("(?i)(?:red hat|centos|oracle|scientific)\\D{0,60}[67]\\b|(?:suse|sles)\\D{0,60}1[12]\\b");

	private final List<FoundFile> files;
	private final String corosyncConf;
	private final boolean isOnCman;

	OtherSystem(List<FoundFile> files) {
		this.files = files;
		isOnCman = PacemakerOnCman.in(files).filter(PacemakerOnCman::isInUse).isPresent();
		CorosyncConf format = new CorosyncConf();
		corosyncConf = files.stream().filter(file -> (file.alone() || format.wants(file.path()))
				&& format.recognises(file)).map(FoundFile::text).findFirst().orElse("");
	}

	/** Absent unless something shows that no stack fits. Ask only if the files name no system that has one. */
	Optional<StackChoice> choice() {
		return title().map(title -> choice(false, "the sources name " + title + ", which has no stack of its own"))
				.or(() -> sign().map(sign -> choice(true, sign)));
	}

	StackChoice choice(boolean guessed, String reason) {
		Found pacemaker = pacemaker();
		Found corosync = corosync(new ClusterVersions(pacemaker.version(), ""));
		return new StackChoice(StackName.OTHER, guessed, reason + "; the design is for " + pacemaker.told("Pacemaker")
				+ " and " + corosync.told("corosync") + ", and manages only those two",
				Optional.of(new ClusterVersions(pacemaker.version(), corosync.version())));
	}

	void markGuesses(Cluster design) {
		Found pacemaker = pacemaker();
		if (pacemaker.source().isEmpty()) {
			ImportGuess.PACEMAKER_VERSION.addTo(design);
		}
		if (corosync(new ClusterVersions(pacemaker.version(), "")).source().isEmpty()) {
			ImportGuess.COROSYNC_VERSION.addTo(design);
		}
	}

	private Optional<String> title() {
		return inFile("/etc/os-release", text -> Optional.of(OsRelease.read(text).title()))
				.or(() -> inFile(StackDetection.SYSINFO, text -> text.lines()
						.filter(line -> line.matches("Distribution:.*[0-9].*")).findFirst()
						.map(line -> line.replaceFirst("(?:\\w++:\\s*+)++", ""))))
				.or(() -> inFile("/etc/debian_version", text -> first(VERSION_OF_DEBIAN, text).map("Debian "::concat)))
				.map(title -> title.replaceAll("[^\\p{Print}]", "").strip()).filter(title -> !title.isEmpty());
	}

	private Optional<String> sign() {
		// Debian 12 has the oldest Pacemaker among the stacks, except for the first releases of EL9.
		Optional<String> built = StackSigns.pacemakerVersion(files);
		boolean isOld = built.filter(version -> !version.contains(".el")).flatMap(version -> first(VERSION, version))
				.filter(version -> new ClusterVersions(version, "").pacemakerIsBefore("2.1.5")).isPresent();
		return built.filter(version -> isOld || FOREIGN_BUILD.matcher(version).find())
				.map(version -> "no stack has the CIB's dc-version, " + version)
				.or(() -> Optional.of("the resources use SUSE's agents").filter(_ -> has(SUSE_AGENT)))
				.or(() -> Optional.of("the commands are those of pcs 0.9").filter(_ -> has(OLD_PCS)))
				.or(() -> Optional.of("corosync.conf is written for corosync 1").filter(_ -> loadsPlugin()))
				.or(() -> Optional.of("corosync.conf is written for corosync 2").filter(_ -> isForCorosync2()));
	}

	private Found pacemaker() {
		return inFile(StackDetection.SYSINFO, ClusterVersions::pacemakerIn).map(v -> new Found(v, "as it reports"))
				.or(() -> StackSigns.pacemakerVersion(files).flatMap(version -> first(VERSION, version))
						.map(version -> new Found(version, "from dc-version")))
				.orElseGet(() -> new Found(guessedPacemaker(), ""));
	}

	/** Pacemaker 2.0 reads both the old and the new way to promote, so it raises the fewest false alarms. */
	private String guessedPacemaker() {
		if (title().filter(title -> WITH_PACEMAKER_1.matcher(title).find()).isPresent()) {
			return "1.1";
		}
		if (has(FEATURES_OF_1) || has(OLD_PCS) || loadsPlugin() || isOnCman) {
			return "1.1";
		}
		return has(OLD_PROMOTION) || isForCorosync2() && !has(NEW_ROLE) ? "2.0" : "2.1";
	}

	private Found corosync(ClusterVersions known) {
		Optional<String> reported = inFile(StackDetection.SYSINFO, ClusterVersions::corosyncIn);
		if (reported.isPresent()) {
			return new Found(reported.get(), "as it reports");
		} else if (has(COROSYNC_1)) {
			return new Found("1", "from cluster-infrastructure");
		} else if (isOnCman) {
			return new Found("1", "from cluster.conf");
		} else if (loadsPlugin()) {
			return new Found("1", "from corosync.conf");
		} else if (sets("transport", "knet") || sets("knet_\\w+|link_mode|linknumber", ".*")) {
			return new Found("3", "from corosync.conf");
		} else if (isForCorosync2()) {
			return new Found("2", "from corosync.conf");
		}
		boolean isSuse = has(SUSE_AGENT) || title().filter(title -> title.contains("SUSE")).isPresent()
				|| StackSigns.pacemakerVersion(files).filter(version -> version.contains("+20")).isPresent();
		return new Found(known.pacemakerIsBefore(isSuse ? "3" : "2") ? "2" : "3", "");
	}

	/** On corosync 1, a service section loads Pacemaker, which counts the votes itself. */
	private boolean loadsPlugin() {
		return sets("name", "pacemaker") && sets("ver", "[01]") && !sets("provider|ring0_addr", ".+");
	}

	/** Whether it has what corosync 3 refuses, and corosync 2 takes. */
	private boolean isForCorosync2() {
		if (!sets("ring0_addr", ".+")) {
			return sets("bindnetaddr", ".+");
		}
		boolean encrypts = sets("crypto_(?:cipher|hash)", "(?!none).+")
				|| sets("secauth", "on") && !sets("crypto_hash", "none");
		return sets("transport", "udpu?") ? encrypts || sets("ring1_addr", ".+")
				: !sets("transport", ".+") && (!sets("nodeid", ".+") || sets("rrp_mode", "active|passive"));
	}

	private boolean sets(String key, String value) {
		return Pattern.compile("(?m)^\\h*+(?:" + key + ")\\h*+:\\h*+(?:" + value + ")\\h*+$").matcher(corosyncConf)
				.find();
	}

	private boolean has(Pattern pattern) {
		return files.stream().anyMatch(file -> pattern.matcher(file.text()).find());
	}

	private Optional<String> inFile(String path, Function<String, Optional<String>> read) {
		return files.stream().filter(file -> file.path().equals(path)).flatMap(file -> read.apply(file.text()).stream())
				.findFirst();
	}

	private static Optional<String> first(Pattern pattern, String text) {
		return pattern.matcher(text).results().map(match -> match.group(1)).findFirst();
	}
}
