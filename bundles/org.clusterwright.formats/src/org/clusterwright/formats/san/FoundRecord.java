package org.clusterwright.formats.san;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.formats.imports.NativeFact;
import org.clusterwright.model.effective.Portal;

/** A node record of open-iscsi, or our own file for a target, which has the same keys. */
record FoundRecord(Map<String, NativeFact> settings, List<NativeFact> portals, List<NativeFact> disks) {
	private static final Pattern LINE = Pattern.compile("(?m)^[ \\t]*+([\\w.\\[\\]]++) = ?(.*)$");
	private static final String ADDRESS = "node.conn[0].address";
	/** The settings that administrators tune, as iscsid.conf has them in open-iscsi 2.1. */
	static final Map<String, String> TUNED = Map.ofEntries(Map.entry("node.session.cmds_max", "128"),
			Map.entry("node.session.queue_depth", "32"), Map.entry("node.session.auth.chap_algs", "MD5"),
			Map.entry("node.session.err_timeo.abort_timeout", "15"),
			Map.entry("node.session.err_timeo.lu_reset_timeout", "30"),
			Map.entry("node.session.err_timeo.tgt_reset_timeout", "30"),
			Map.entry("node.session.iscsi.InitialR2T", "No"), Map.entry("node.session.iscsi.ImmediateData", "Yes"),
			Map.entry("node.session.iscsi.FirstBurstLength", "262144"),
			Map.entry("node.session.iscsi.MaxBurstLength", "16776192"),
			Map.entry("node.session.iscsi.FastAbort", "Yes"), Map.entry("node.conn[0].timeo.login_timeout", "15"),
			Map.entry("node.conn[0].iscsi.MaxRecvDataSegmentLength", "262144"),
			Map.entry("node.conn[0].iscsi.HeaderDigest", "None"), Map.entry("node.conn[0].iscsi.DataDigest", "None"));

	static FoundRecord read(String text) {
		FoundRecord found = new FoundRecord(new LinkedHashMap<>(), new ArrayList<>(), new ArrayList<>());
		for (Matcher line = LINE.matcher(text); line.find();) {
			String value = line.group(2).stripTrailing();
			NativeFact fact = new NativeFact(line.group(1), value, line.start(2), value.length());
			if (fact.key().equals("portal")) {
				found.portals.add(fact);
			} else if (fact.key().equals("disk")) {
				found.disks.add(fact);
			} else if (!value.isEmpty() && !value.equals("<empty>")) {
				found.settings.put(fact.key(), fact);
			}
		}
		Optional.ofNullable(found.settings.get(ADDRESS)).ifPresent(address -> found.portals.add(new NativeFact("portal",
				(address.value().contains(":") ? "[" + address.value() + "]" : address.value()) + ":"
						+ found.value("node.conn[0].port").orElse(String.valueOf(Portal.USUAL_PORT)),
				address.offset(), address.length())));
		return found;
	}

	Optional<String> value(String key) {
		boolean isUnused = key.startsWith(IscsiFiles.AUTH) && !Optional
				.ofNullable(settings.get(IscsiFiles.AUTH + "authmethod")).map(NativeFact::value).orElse("None")
				.equals("CHAP");
		return Optional.ofNullable(settings.get(key)).filter(_ -> !isUnused).map(NativeFact::value);
	}

	String iqn() {
		return value("node.name").orElse("");
	}

	private boolean isOurs() {
		return !settings.containsKey(ADDRESS);
	}

	/** Whether the node logs in at boot. A resource agent or an administrator starts the others. */
	boolean isUsed() {
		return !iqn().isEmpty() && !portals.isEmpty() && (isOurs() || Stream.of("node.startup", "node.conn[0].startup")
				.anyMatch(key -> value(key).filter("automatic"::equals).isPresent()));
	}

	/** The settings that have no parameter, and are not the usual ones. */
	Stream<NativeFact> options() {
		return settings.values().stream().filter(fact -> value(fact.key()).isPresent())
				.filter(fact -> TUNED.containsKey(fact.key()) ? isOurs() || !TUNED.get(fact.key()).equals(fact.value())
						: isOurs() && !fact.key().matches("node\\.name|.*\\.auth\\..*|.*(noop_out_|replacement_).*"));
	}

	List<NativeFact> facts() {
		if (!isUsed()) {
			return List.of();
		}
		Stream<NativeFact> own = Stream.of(IscsiFiles.AUTH + "username", IscsiFiles.AUTH + "password",
				IscsiFiles.AUTH + "username_in", IscsiFiles.AUTH + "password_in", IscsiFiles.PING,
				IscsiFiles.PING_INTERVAL, IscsiFiles.TIMEOUT, "iface.net_ifacename", "iface.hwaddress")
				.filter(key -> value(key).isPresent()).map(settings::get);
		Stream<NativeFact> addresses = portals.stream()
				.map(portal -> new NativeFact("portal " + portal.value(), "", portal.offset(), portal.length()));
		return Stream.of(addresses, own, options()).flatMap(facts -> facts)
				.map(fact -> new NativeFact(iqn() + " " + fact.key(), fact.value(), fact.offset(), fact.length()))
				.toList();
	}
}
