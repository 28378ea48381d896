package org.clusterwright.core.runbook;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.document.RichText;
import org.clusterwright.formats.ShellWords;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.PlannedDisk;
import org.clusterwright.model.effective.StorageLayout;

/** Disks of a SAN, which several nodes reach. How they are connected is up to the site. */
public final class SharedDisks {
	private static final String MAPPER = "/dev/mapper/";

	private SharedDisks() {
	}

	/** The disks that are described as shared, and those that only a shared volume group names. */
	public static List<String> devices(RunbookCluster site) {
		StorageLayout layout = site.cluster().partitions().common();
		Stream<String> described = layout.disks().stream().filter(d -> d.shared().value()).map(PlannedDisk::device);
		Stream<String> named = site.cluster().volumes().groups().stream().filter(g -> !g.local() && g.nodes().size() > 1).flatMap(g -> g.physicalVolumes().stream())
				.filter(p -> p.resource().isEmpty()).map(p -> p.device().value()).filter(d -> !site.cluster().partitions().isShared(d));
		return Stream.concat(described, named).distinct().toList();
	}

	private static void pinned(RunbookCluster site, DocumentBuilder out, List<PlannedDisk> disks) {
		if (!disks.isEmpty()) {
			out.text("The bundle has added these names to `/etc/multipath.conf`, unless the file already had an entry for the name or the WWID:");
			out.table(List.of("Disk", "WWID"), disks.stream().map(d -> List.of(RichText.value(d.device()), RunbookCluster.code(d.wwid().orElseThrow()))).toList());
			out.run(site.onAll(), site.system().service("multipathd", "reload") + "\nmultipath -ll");
		}
	}

	/** Names that an administrator gives: multipathd must be told which disk they are for. */
	private static void aliases(RunbookCluster site, DocumentBuilder out, List<String> names) {
		if (!names.isEmpty()) {
			String lines = names.stream().map(n -> "    multipath {\n        wwid WWID\n        alias " + n + "\n    }\n").collect(Collectors.joining());
			out.text("Tell `multipathd` the name of " + (names.size() == 1 ? "the disk" : "each disk") + " on " + site.all() + ". `WWID` is what `multipath -ll` shows in parentheses.");
			out.file("Add to `/etc/multipath.conf`:", "multipaths {\n" + lines + "}");
			out.run(site.onAll(), site.system().service("multipathd", "reload") + "\nmultipath -ll");
		}
	}

	public static void write(RunbookCluster site, DocumentBuilder out) {
		List<String> devices = devices(site);
		if (devices.isEmpty()) {
			return;
		}
		out.section("The shared disks");
		List<PlannedDisk> pinned = site.cluster().partitions().common().disks().stream().filter(d -> d.wwid().isPresent()).toList();
		List<String> unpinned = devices.stream().filter(d -> pinned.stream().noneMatch(p -> p.device().equals(d))).toList();
		out.text("Connect the storage. Every node must see " + RunbookCluster.listed(devices.stream().map(RichText::value).toList()) + ", under the same name.");
		if (devices.stream().anyMatch(d -> d.startsWith(MAPPER))) {
			out.run(site.onAll(), site.system().enableMultipath() + "\nmultipath -ll");
			pinned(site, out, pinned);
			aliases(site, out, unpinned.stream().filter(d -> d.startsWith(MAPPER) && !d.startsWith(MAPPER + "mpath")).map(d -> d.substring(MAPPER.length())).toList());
		}
		if (unpinned.stream().anyMatch(d -> d.startsWith(MAPPER + "mpath"))) {
			List<EffectiveNode> others = site.nodes().subList(1, site.nodes().size());
			if (!others.isEmpty()) {
				out.text("Each node numbers the paths by itself, so `mpatha` here may be `mpathb` there. Copy the names of the first node to the others:");
				out.run(site.on(others), site.system().service("multipathd", "stop") + "\nmultipath -F");
				out.run(RunbookCluster.on(site.first()), RunbookCluster.lines(others.stream().map(n -> "scp /etc/multipath/bindings root@" + ShellWords.quote(n.name().value()) + ":/etc/multipath/").toList()));
				out.run(site.on(others), site.system().service("multipathd", "start") + "\nmultipath -ll");
			}
		}
		out.check(site.boxes(), "shows the same disk, by its WWID, under " + RunbookCluster.listed(devices.stream().map(RichText::value).toList()));
	}
}
