package org.clusterwright.dsl.ide.assist;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

import org.clusterwright.model.design.DrbdResource;
import org.clusterwright.model.design.FailoverDomain;
import org.clusterwright.model.design.Service;
import org.clusterwright.model.edit.NextFree;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.values.Address;
import org.clusterwright.model.values.Cidr;

/** Templates for services: storage on each node, and active/passive servers on a DRBD resource. */
final class ServiceTemplates {
	private static final int FIRST_FLOATING = 200;

	private final NextFree free;
	private final EffectiveCluster cluster;
	private final String indent;

	ServiceTemplates(NextFree free, String indent) {
		this.free = free;
		this.cluster = free.effective();
		this.indent = indent;
	}

	List<Suggestion> all() {
		String domain = Statements.all(cluster.design(), FailoverDomain.class).stream().map(FailoverDomain::getName).filter(Objects::nonNull).findFirst().orElse("domain1");
		List<Suggestion> all = new ArrayList<>();
		boolean scripts = !cluster.stack().conventions().storageScripts().isEmpty();
		if (scripts) {
			all.add(storage(head(Templates.next("storage", names().stream())).text(" in ").hole(domain)).as("service …", "storage for one node"));
		}
		if (scripts && cluster.services().all().stream().allMatch(s -> cluster.storageStart().startedForOthers(s).isEmpty())) {
			all.add(storage(head("storage").text(" per node")).as("service … per node", "storage on every node"));
		}
		unusedReplica().ifPresent(replica -> clients().ifPresent(subnet -> {
			String export = "start nfsexport " + replica + " { start nfsclient " + replica + " { target " + subnet + "  options \"rw,sync\" } }";
			if (cluster.catalog().resourceAgents().of("exportfs").isPresent()) {
				export = "start nfsserver nfsd { nfs-shared-infodir /export/info  start exportfs data { directory /export/data  clientspec " + subnet + "  fsid 1  options \"rw,sync\" } }";
			}
			all.add(onDrbd("NFS", replica, subnet, "/export", export));
			all.add(onDrbd("MySQL", replica, subnet, "/var/lib/mysql", "start script mysqld"));
			cluster.catalog().resourceAgents().program("postgresql").data().ifPresent(data -> all.add(onDrbd("PostgreSQL", replica, subnet, data, "start script postgresql")));
		}));
		return all;
	}

	private List<String> names() {
		return Statements.all(cluster.design(), Service.class).stream().map(Service::getName).toList();
	}

	private TemplateText head(String name) {
		return new TemplateText(indent).text("service ").hole(names().contains(name) ? NextFree.name(name, names()::contains) : name);
	}

	private TemplateText storage(TemplateText head) {
		String fileSystem = cluster.volumes().all().stream().flatMap(v -> v.gfs2().stream()).map(g -> g.name().value()).findFirst().orElse("shared");
		return head.open().line().text("recovery restart").line().text("start script drbd { start script " + cluster.stack().programs().volumeLocks() + " { start clusterfs ")
				.hole(fileSystem).text(" } }").close();
	}

	private Suggestion onDrbd(String server, String replica, Cidr subnet, String mountPoint, String start) {
		String name = server.toLowerCase(Locale.ROOT);
		Address address = free.address(subnet, subnet.network().plus(FIRST_FLOATING - 1)).orElse(subnet.network());
		TemplateText t = head(name).open().line().text("recovery relocate").line().text("start drbd " + replica).open();
		t.line().text("start fs " + replica).open().line().text("mountpoint ").hole(mountPoint).line().text("fstype ext4").line().text("force-unmount yes");
		t.line().text(start).line().text("start ip ").hole(address + "/" + subnet.prefix());
		return t.close().close().close().as("service " + name + " …", "active/passive " + server + " on DRBD resource " + replica);
	}

	private Optional<String> unusedReplica() {
		Set<DrbdResource> used = new HashSet<>();
		cluster.services().all().forEach(s -> cluster.storageStart().replicasOf(s).forEach(r -> used.add(r.design())));
		cluster.volumes().groups().forEach(g -> g.physicalVolumes().forEach(p -> p.resource().ifPresent(used::add)));
		return cluster.replication().resources().stream().filter(r -> !used.contains(r.design()) && !cluster.replication().isDualPrimary(r)).map(r -> r.name().value()).findFirst();
	}

	/** The subnet of the users: a network without a role, if there is one. */
	private Optional<Cidr> clients() {
		return cluster.networks().all().stream().sorted(Comparator.comparing(n -> !n.design().getRoles().isEmpty())).flatMap(n -> n.subnets().stream()).map(Effective::value)
				.findFirst();
	}
}
