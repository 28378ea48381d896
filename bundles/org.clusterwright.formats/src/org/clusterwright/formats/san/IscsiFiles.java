package org.clusterwright.formats.san;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativeFormat;
import org.clusterwright.formats.ShellWords;
import org.clusterwright.formats.TracedWriter;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveTarget;
import org.clusterwright.model.effective.IscsiTargets;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.Parameter;
import org.clusterwright.model.effective.PlannedDisk;
import org.clusterwright.model.effective.Portal;
import org.clusterwright.model.effective.Settings;

/** What logs a node in to the iSCSI targets before its cluster starts: its name, a file for each target, and a unit. */
public final class IscsiFiles implements NativeFormat {
	public static final String PROGRAM = "/usr/local/sbin/clusterwright-iscsi";
	public static final String INITIATOR = "/etc/iscsi/initiatorname.iscsi";
	public static final String TARGETS = "/etc/iscsi/targets.d/";
	/** Makes the cluster wait for the disks. */
	public static final String BEFORE_CLUSTER = SanFile.UNITS + "corosync.service.d/iscsi.conf";
	static final String AUTH = "node.session.auth.";
	static final String PING = "node.conn[0].timeo.noop_out_timeout";
	static final String PING_INTERVAL = "node.conn[0].timeo.noop_out_interval";
	static final String TIMEOUT = "node.session.timeo.replacement_timeout";
	static final String HEADING = "# The iSCSI target ";
	private static final String PATHS = "/etc/multipath/conf.d/iscsi-paths.conf";
	private static final String NAME = "clusterwright-iscsi.service";
	private static final String UNIT = SanFile.UNITS + NAME;
	private static final String AT_BOOT = SanFile.UNITS + "multi-user.target.d/iscsi.conf";
	/** The last three log out at shutdown, on one distribution or another. */
	private static final String UNIT_TEXT = """
			[Unit]
			Description=Login to the cluster's iSCSI targets
			Wants=network-online.target multipathd.service
			After=network-online.target multipathd.service iscsid.service blk-availability.service
			After=iscsi.service open-iscsi.service iscsi-shutdown.service
			Before=corosync.service sbd.service

			[Service]
			Type=oneshot
			RemainAfterExit=yes
			ExecStart=-%s connect
			""".formatted(PROGRAM);
	private static final String BEFORE_CLUSTER_TEXT = """
			# The cluster starts after the login, and stops before the logout.
			[Unit]
			Wants=%s

			[Service]
			ExecStartPre=%s+%s connect --any
			""";

	/** Whether it is a file that only this format writes. */
	public static boolean isOwn(String path) {
		return path.startsWith(TARGETS) || List.of(PROGRAM, BEFORE_CLUSTER, PATHS, UNIT, AT_BOOT).contains(path);
	}

	/** Of a target's file, the lines that a session takes when it logs in, and then keeps. */
	public static List<String> sessionSettings(String text) {
		return text.lines().filter(line -> line.matches("\\w+\\..*")).toList();
	}

	@Override
	public List<NativeFile> generate(EffectiveCluster cluster) {
		List<NativeFile> files = new ArrayList<>(logins(cluster));
		if (files.isEmpty()) {
			return files;
		}
		Origin fixed = new Origin.Default(cluster.iscsi().all().getFirst().design(), "iscsiadm(8)");
		// A node that cannot register its key can neither run a resource nor fence another.
		boolean isEssential = cluster.reservations().disks().stream()
				.anyMatch(disk -> cluster.iscsi().under(disk).isPresent());
		files.add(SanFile.program(PROGRAM, fixed, "iscsi_login.py"));
		files.add(SanFile.fixed(UNIT, fixed, cluster.bootServices().needsMultipath() ? UNIT_TEXT
				: UNIT_TEXT.replace(" multipathd.service", "")));
		files.add(SanFile.fixed(AT_BOOT, fixed, "[Unit]\nWants=" + NAME + "\n"));
		files.add(SanFile.fixed(BEFORE_CLUSTER, fixed,
				BEFORE_CLUSTER_TEXT.formatted(NAME, isEssential ? "" : "-", PROGRAM)));
		paths(cluster, fixed).ifPresent(files::add);
		return files;
	}

	/** The nodes' names, and their files for the targets. */
	static List<NativeFile> logins(EffectiveCluster cluster) {
		List<NativeFile> files = new ArrayList<>();
		for (EffectiveNode node : cluster.iscsi().all().isEmpty() ? List.<EffectiveNode>of() : cluster.nodes()) {
			Effective<String> name = cluster.iscsi().initiator(node);
			Origin fixed = new Origin.Default(node.design(), "iscsid(8)");
			files.add(SanFile.whole(INITIATOR,
					new TracedWriter().put(fixed, "InitiatorName=").put(name).put(fixed, "\n"), Optional.of(node)));
			for (EffectiveTarget target : cluster.iscsi().all()) {
				// A target keeps its file, and so its sessions, when the design calls it otherwise.
				target.iqn().map(iqn -> TARGETS + iqn.value().replaceAll("[^\\w.-]", "_") + ".conf").ifPresent(path ->
						files.add(SanFile.whole(path, text(cluster, target, node), Optional.of(node))));
			}
		}
		return files;
	}

	private static TracedWriter text(EffectiveCluster cluster, EffectiveTarget target, EffectiveNode node) {
		Origin fixed = new Origin.Default(target.design(), "iscsid.conf");
		TracedWriter out = new TracedWriter().line(fixed, HEADING + ShellWords.comment(target.name())
				+ ". clusterwright-iscsi makes a node record of this for each portal.");
		BiConsumer<String, Effective<?>> line = (key, value) -> out.put(fixed, key + " = ").put(value).put(fixed, "\n");
		line.accept("node.name", target.iqn().orElseThrow());
		target.portals().forEach(portal -> line.accept("portal", portal.map(Portal::withPort)));
		for (PlannedDisk disk : target.disks()) {
			out.put(Origin.derived(disk.design(), "a disk on the target"), "disk = " + disk.device());
			disk.wwid().ifPresent(wwid -> out.put(fixed, " ").put(wwid));
			out.put(fixed, "\n");
		}
		Map<String, Effective<?>> settings = new LinkedHashMap<>();
		cluster.iscsi().login(target, node, IscsiTargets.USER).ifPresent(_ -> settings.put(AUTH + "authmethod",
				Effective.derived("CHAP", target.design(), "a user is set")));
		for (String key : List.of(IscsiTargets.USER, IscsiTargets.PASSWORD)) {
			cluster.iscsi().login(target, node, key).ifPresent(value -> settings.put(AUTH + key, value));
			Settings.text(target.design(), IscsiTargets.MUTUAL + key)
					.ifPresent(value -> settings.put(AUTH + key + "_in", value));
		}
		settings.put(PING_INTERVAL, target.ping());
		settings.put(PING, target.ping());
		// On the paths of a multipath disk, multipathd shortens this, and does the waiting itself.
		settings.put(TIMEOUT, target.timeout());
		Parameter.options(target.design()).forEach(option -> settings.putIfAbsent(option.key(), option.value()));
		settings.forEach(line);
		return out;
	}

	/** A vendor's default is to fail at once, or to wait forever. */
	private static Optional<NativeFile> paths(EffectiveCluster cluster, Origin fixed) {
		TracedWriter out = new TracedWriter().line(fixed, "multipaths {");
		int empty = out.length();
		for (EffectiveTarget target : cluster.iscsi().all()) {
			Effective<Long> retries = Effective.derived(Math.ceilDiv(target.timeout().value(), EffectiveTarget.POLLING),
					target.design(), "the target's timeout, in checks of 5 s", target.timeout().origin());
			target.disks().stream().flatMap(disk -> disk.wwid().stream())
					.forEach(wwid -> out.put(fixed, "\tmultipath {\n\t\twwid ").put(wwid)
							.put(fixed, "\n\t\tno_path_retry ").put(retries).put(fixed, "\n\t}\n"));
		}
		return out.length() == empty ? Optional.empty()
				: Optional.of(SanFile.whole(PATHS, out.line(fixed, "}"), Optional.empty()));
	}
}
