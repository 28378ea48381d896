package org.clusterwright.tests.forms;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.clusterwright.core.editing.edits.ServiceEdits;
import org.clusterwright.core.editing.edits.StorageEdits;
import org.clusterwright.core.editing.properties.CallParameterProperty;
import org.clusterwright.core.editing.properties.FeatureProperty;
import org.clusterwright.core.editing.properties.ParameterRow;
import org.clusterwright.core.editing.properties.ResourceRows;
import org.clusterwright.dsl.ide.ClusterEditor;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.dsl.ide.Replacement;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Disk;
import org.clusterwright.model.design.FenceCall;
import org.clusterwright.model.design.Service;
import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveResource;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.tests.Designs;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.xtext.EcoreUtil2;
import org.junit.jupiter.api.Test;

/** What the forms propose when a working design gets another disk, file system, export or address. */
class ExtendingTest {
	private static final String DESIGN = """
			cluster c version 1 {
			    stack el9
			    network ring 10.0.0.0/24 on nic eth1 cluster
			    network lan 192.168.1.0/24 on nic eth0 { gateway 192.168.1.21 }
			    fence-device bmc per node agent fence_ipmilan { username fence  password secret bmc }
			    node a id 1 { bmc 10.0.0.101  nic eth0  nic eth1  method bmc { call bmc } }
			    node b id 2 { bmc 10.0.0.102  nic eth0  nic eth1  method bmc { call bmc } }
			    disk sdb size 1TB label gpt { partition 1 100GiB  partition 2 100GiB  partition 3 rest }
			    drbd { resource home on sdb1  resource groups on sdb2  resource more on sdb3 }
			    volume-group vg on more { volume mail 10GiB }
			    service files {
			        start drbd home {
			            start fs home_fs {
			                mountpoint /srv/home
			                fstype xfs
			                start nfsserver nfs {
			                    start exportfs homes { directory /srv/home/users  clientspec 192.168.1.0/24  fsid 1 }
			                    start ip 192.168.1.20/24
			                }
			            }
			        }
			    }
			}
			""";

	private String text = DESIGN;

	private void edit(Consumer<Cluster> change) {
		EditResult result = new ClusterEditor(Designs.LANGUAGE).edit(text, change);
		text = Replacement.apply(text, assertInstanceOf(EditResult.Edited.class, result, result::toString).replacements());
	}

	private static Optional<EObject> at(Cluster cluster, String name) {
		Service service = Statements.all(cluster, Service.class).getFirst();
		return Optional.of(name.equals("files") ? service : EcoreUtil2.getAllContentsOfType(service, ServiceResource.class).stream().filter(r -> r.getName().equals(name)).findFirst().orElseThrow());
	}

	private void add(String parent, String type) {
		edit(c -> ServiceEdits.addChild(at(c, parent), type));
	}

	private List<String> started() {
		return Designs.effective(text).services().all().getFirst().inStartOrder().stream().map(EffectiveResource::text).toList();
	}

	private List<String> rows(String name) {
		EffectiveCluster cluster = Designs.effective(text);
		ServiceResource resource = (ServiceResource) at(cluster.design(), name).orElseThrow();
		return ResourceRows.of(cluster, resource).stream().filter(ParameterRow::common).map(r -> r.key() + "=" + r.property().effective(cluster, resource).map(e -> e.value()).orElse("")
				+ (r.property().codes().isEmpty() ? "" : "!")).toList();
	}

	@Test
	void storageStartsBeforeTheServersWhereverItIsAdded() {
		for (String selected : List.of("files", "home", "home_fs", "nfs", "homes", "192.168.1.20/24")) {
			text = DESIGN;
			add(selected, "drbd");
			add("groups", "fs");
			assertEquals(List.of("nfsserver nfs", "exportfs homes", "ip 192.168.1.20/24"), started().subList(4, 7), text);
			assertEquals(List.of("mountpoint=!", "device=/dev/drbd1", "fstype=xfs", "options=", "start-timeout=60s",
					"stop-timeout=60s", "monitor-interval=20s", "monitor-timeout=40s"), rows("groups_fs"));
		}
	}

	@Test
	void layersThatAreAddedToTheServiceStackUp() {
		add("files", "drbd");
		edit(c -> FeatureProperty.name().write(at(c, "groups").orElseThrow(), "more"));
		assertTrue(text.contains("resource groups on sdb2  resource more on sdb3"), text);
		add("files", "lvm");
		add("files", "fs");
		assertEquals(List.of("drbd more", "lvm vg", "fs mail_fs", "drbd home"), started().subList(0, 4), text);
		assertTrue(rows("mail_fs").contains("device=/dev/vg/mail"), text);
	}

	@Test
	void aFileSystemWithoutANewDeviceGoesAheadOfTheServers() {
		edit(c -> ServiceEdits.addSibling(at(c, "home"), "fs"));
		assertEquals(List.of("drbd home", "fs home_fs", "fs files_fs", "nfsserver nfs"), started().subList(0, 4), text);
	}

	@Test
	void drbdNeedsAnUnusedResource() {
		add("files", "drbd");
		add("files", "drbd");
		assertInstanceOf(EditResult.Rejected.class, new ClusterEditor(Designs.LANGUAGE).edit(text, c -> ServiceEdits.addChild(at(c, "files"), "drbd")));
	}

	@Test
	void anAddressIsAFreeOneThatClientsReach() {
		add("nfs", "ip");
		assertEquals(List.of("monitor-link=yes", "host-name=", "start-timeout=20s",
				"stop-timeout=20s", "monitor-interval=10s", "monitor-timeout=20s"), rows("192.168.1.22/24"));
		text = DESIGN.replace("start ip 192.168.1.20/24", "");
		add("nfs", "ip");
		assertEquals("ip 192.168.1.10/24", started().getLast());
	}

	@Test
	void anExportIsLikeTheLastOne() {
		edit(c -> ServiceEdits.addSibling(at(c, "homes"), "exportfs"));
		assertEquals(List.of("clientspec=192.168.1.0/24", "directory=!", "fsid=2", "options=", "start-timeout=40s",
				"stop-timeout=120s", "monitor-interval=10s", "monitor-timeout=20s"), rows("files_export"));
	}

	@Test
	void aDiskFollowsTheLastOne() {
		assertEquals("sdc gpt", nextDisk("disk sdb size 1TB label gpt"));
		assertEquals("nvme2n1 gpt", nextDisk("disk nvme1n1 size 1TB"));
		assertEquals("sdaa gpt", nextDisk("disk sdz size 1TB"));
		assertEquals("sdd gpt", nextDisk("disk sdc size 1TB  disk sdb size 1TB"));
		assertEquals("vdb null", nextDisk("disk vda size 1TB { partition 1 rest }"));
	}

	private static String nextDisk(String disks) {
		Disk disk = StorageEdits.addDisk(Designs.effective("cluster c version 1 { node a id 1  " + disks + " }").design(), Optional.empty());
		return disk.getName() + " " + disk.getLabel();
	}

	@Test
	void oneNodeGetsAPasswordOfItsOwnAndTheOthersKeepTheirs() {
		edit(c -> CallParameterProperty.of("password").write(EcoreUtil2.getAllContentsOfType(c, FenceCall.class).getFirst(), "secret bmc_a"));
		assertTrue(text.contains("{ username fence }") && text.contains("call bmc password secret bmc_a }") && text.contains("call bmc password secret bmc }"), text);
		assertFalse(Designs.codes(text).contains("fence-parameter-twice"));
	}
}
