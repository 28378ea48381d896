package org.clusterwright.formats.san;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.ImportNote.Kind;
import org.clusterwright.formats.imports.ImportableFormat;
import org.clusterwright.formats.imports.NativeFact;
import org.clusterwright.formats.imports.Probe;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.Disk;
import org.clusterwright.model.design.IscsiTarget;
import org.clusterwright.model.design.Value;
import org.clusterwright.model.edit.Insertions;
import org.clusterwright.model.edit.NextFree;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.IscsiTargets;
import org.clusterwright.model.effective.Portal;
import org.clusterwright.model.effective.Secrets;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.values.Address;

/** Reads the targets that the nodes log in to at boot, the nodes' names, and which disks are their LUNs. */
public final class IscsiImport implements ImportableFormat {
	private static final String LINKS = "/sos_commands/iscsi/disk_links";
	private static final Pattern NAME = Pattern.compile("(?m)^[ \\t]*+InitiatorName=(\\S++)");
	private static final Pattern LINK = Pattern.compile("(?m)(?<= )(\\S++) -> \\.\\./\\.\\./(sd[a-z]++)$");
	private static final int MOST_TARGETS = 100;

	private record Found(FoundFile file, FoundRecord record) {
	}

	@Override
	public String id() {
		return "iscsi";
	}

	@Override
	public List<NativeFile> compared(EffectiveCluster cluster) {
		return IscsiFiles.logins(cluster);
	}

	@Override
	public boolean wants(String path) {
		return path.equals(LINKS) || path.endsWith("/initiatorname.iscsi")
				|| path.matches(".*/iscsi/(nodes/[^/]+/[^/]+(/[^/]+)?|targets\\.d/[^/]+\\.conf)");
	}

	@Override
	public List<Probe> probes() {
		List<Probe> probes = new ArrayList<>(List.of(Probe.files(IscsiFiles.INITIATOR),
				Probe.files(IscsiFiles.TARGETS + "*.conf"),
				Probe.command(LINKS, "ls -d /sys/class/iscsi_session/* && ls -l /dev/disk/by-path /dev/disk/by-id")));
		for (String database : List.of("/etc/iscsi/nodes", "/var/lib/iscsi/nodes")) {
			probes.addAll(List.of(Probe.files(database + "/*/*"), Probe.files(database + "/*/*/*")));
		}
		return probes;
	}

	@Override
	public boolean recognises(FoundFile file) {
		return file.path().equals(LINKS) || NAME.matcher(file.text()).find()
				|| file.text().contains("node.name = ") && !FoundRecord.read(file.text()).portals().isEmpty();
	}

	@Override
	public List<NativeFact> facts(String path, String text) {
		Matcher name = NAME.matcher(text);
		return name.find() ? List.of(new NativeFact("initiator", name.group(1), name.start(1), name.group(1).length()))
				: FoundRecord.read(text).facts();
	}

	/** The package gives every node a name, whether or not it has a target. */
	@Override
	public boolean leftAlone(NativeFact fact) {
		return fact.key().equals("initiator");
	}

	@Override
	public boolean isAddition(NativeFact fact) {
		return false;
	}

	/** Once the disks and the floating addresses are known. */
	@Override
	public void complete(List<FoundFile> files, DesignDraft draft) {
		Collection<Address> own = draft.effective().services().floatingAddresses().values();
		Map<String, List<Found>> targets = new TreeMap<>();
		files.stream().map(file -> new Found(file, FoundRecord.read(file.text())))
				.filter(found -> found.record().isUsed())
				.filter(found -> portals(found).anyMatch(portal -> !own.contains(portal.address())))
				.forEach(found -> targets.computeIfAbsent(found.record().iqn(), _ -> new ArrayList<>()).add(found));
		targets.keySet().removeIf(iqn -> !accepts(draft, IscsiTargets.IQN, iqn));
		if (targets.isEmpty() || targets.size() > MOST_TARGETS) {
			return;
		}
		targets.forEach((iqn, records) -> addDisks(addTarget(iqn, records, draft), records, files, draft));
		for (FoundFile file : files) {
			Matcher name = NAME.matcher(file.text());
			if (name.find() && accepts(draft, IscsiTargets.IQN, name.group(1))) {
				Parameters.set(draft.nodeOf(file), IscsiTargets.INITIATOR, name.group(1));
			}
		}
	}

	private static Stream<Portal> portals(Found found) {
		return found.record().portals().stream().flatMap(portal -> Portal.read(portal.value()).stream());
	}

	private static boolean accepts(DesignDraft draft, String key, String value) {
		return Stacks.catalog(draft.design()).spec(IscsiTargets.BLOCK, key)
				.filter(spec -> spec.type().accepts(value)).isPresent();
	}

	private static IscsiTarget addTarget(String iqn, List<Found> records, DesignDraft draft) {
		IscsiTarget target = DesignFactory.eINSTANCE.createIscsiTarget();
		String wanted = records.stream().map(found -> found.file().text())
				.filter(text -> text.startsWith(IscsiFiles.HEADING))
				.map(text -> text.substring(IscsiFiles.HEADING.length()).split("\\. ", 2)[0])
				.filter(name -> name.matches("[A-Za-z][\\w-]{0,40}")).findFirst().orElse("san");
		target.setName(NextFree.unused(draft.design(), Literals.ISCSI_TARGET, wanted));
		Insertions.put(draft.design(), target);
		Parameters.set(target, IscsiTargets.IQN, iqn);
		Insertions.put(target, Parameters.setting(IscsiTargets.PORTALS, records.stream().flatMap(IscsiImport::portals)
				.distinct().map(portal -> (Value) Parameters.text(portal.toString())).toList()));
		for (String key : List.of(IscsiTargets.USER, IscsiTargets.PASSWORD)) {
			addLogin(target, key, records, draft);
		}
		FoundRecord first = records.getFirst().record();
		for (String key : List.of(IscsiTargets.USER, IscsiTargets.PASSWORD)) {
			first.value(IscsiFiles.AUTH + key + "_in").ifPresent(
					value -> Parameters.set(target, IscsiTargets.MUTUAL + key, value(key, value, "chap_in", draft)));
		}
		Map<String, Long> usual = Map.of(IscsiTargets.PING, IscsiTargets.USUAL_PING, IscsiTargets.TIMEOUT,
				IscsiTargets.USUAL_TIMEOUT);
		new TreeMap<>(Map.of(IscsiTargets.PING, IscsiFiles.PING, IscsiTargets.TIMEOUT, IscsiFiles.TIMEOUT))
				.forEach((key, name) -> first.value(name).filter(time -> !time.equals(usual.get(key).toString()))
						.filter(time -> accepts(draft, key, time + "s"))
						.ifPresent(time -> Parameters.set(target, key, time + "s")));
		first.options().forEach(option -> Parameters.option(target, option.key(), List.of(option.value())));
		return target;
	}

	private static Value value(String key, String text, String secret, DesignDraft draft) {
		Matcher placeholder = Secrets.PLACEHOLDER.matcher(text);
		return placeholder.matches() ? Parameters.secret(placeholder.group(1)) : draft.value(key, text, secret);
	}

	/** A node whose value is not the first node's gets one of its own. */
	private static void addLogin(IscsiTarget target, String key, List<Found> records, DesignDraft draft) {
		Optional<String> common = records.getFirst().record().value(IscsiFiles.AUTH + key);
		common.ifPresent(text -> Parameters.set(target, key, value(key, text, "chap", draft)));
		for (Found found : records) {
			found.record().value(IscsiFiles.AUTH + key).filter(text -> !common.equals(Optional.of(text)))
					.ifPresent(text -> Parameters.set(draft.nodeOf(found.file()), IscsiTargets.OF_NODE + key,
							value(key, text, "chap", draft)));
		}
	}

	private static void addDisks(IscsiTarget target, List<Found> records, List<FoundFile> files, DesignDraft draft) {
		Set<String> names = new TreeSet<>();
		records.forEach(found -> found.record().disks()
				.forEach(disk -> names.add(disk.value().split(" ")[0].replaceFirst("^/dev/", ""))));
		if (names.isEmpty()) {
			files.stream().filter(file -> file.path().equals(LINKS))
					.forEach(file -> names.addAll(linkedDisks(file, records.getFirst().record().iqn(), draft)));
		}
		boolean hasPaths = Settings.list(target, IscsiTargets.PORTALS).size() > 1;
		List<Disk> disks = Statements.all(draft.design(), Disk.class).stream()
				.filter(disk -> names.contains(disk.getName()) && (!hasPaths || disk.getName().startsWith("mapper/")))
				.filter(disk -> Settings.flag(disk, "shared").map(Effective::value).orElse(true)).toList();
		disks.forEach(disk -> disk.setTarget(target));
		if (disks.isEmpty()) {
			draft.note(records.getFirst().file(), 0, 0, Kind.MISSING, "the sources do not show which disks are on this "
					+ "target; add 'on " + target.getName() + "' to them");
		}
	}

	/** All names of a target's LUNs that outlast a reboot. */
	private static List<String> linkedDisks(FoundFile file, String iqn, DesignDraft draft) {
		List<MatchResult> links = LINK.matcher(file.text()).results().toList();
		Set<String> paths = links.stream().filter(link -> link.group(1).contains("-iscsi-" + iqn + "-lun-"))
				.map(link -> link.group(2)).collect(Collectors.toSet());
		List<String> names = new ArrayList<>();
		paths.stream().map(draft.multipathDisks(file)::get).filter(Objects::nonNull).forEach(names::add);
		links.stream().filter(link -> paths.contains(link.group(2))).map(link -> link.group(1))
				.forEach(link -> names.add((link.startsWith("ip-") ? "disk/by-path/" : "disk/by-id/") + link));
		return names;
	}
}
