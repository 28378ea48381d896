package org.clusterwright.tests.diagram;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import org.clusterwright.core.diagram.Scene;
import org.clusterwright.core.diagram.Shape.Box;
import org.clusterwright.core.diagram.Shape.Kind;
import org.clusterwright.core.diagram.StorageScene;
import org.clusterwright.core.diagram.VolumeExtents;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.values.Size;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class VolumeExtentsTest {
	private static final long EXTENT = 4 * Size.MIB;
	private static final String DISKS = "disk sdb size 101MiB\ndisk sdc size 101MiB\ndisk sdd size 101MiB\n";

	private static EffectiveCluster design(String body) {
		return Designs.effective(Designs.cluster("stack el9\nnode a id 1\nnode b id 2\n" + body));
	}

	/** What stands below the nodes. */
	private static List<String> appendix(String body) {
		Scene scene = StorageScene.of(design(body), false);
		assertEquals(List.of(), FigureCheck.of(scene));
		Set<Kind> frames = Set.of(Kind.NODE, Kind.TITLE);
		return scene.boxes().stream().filter(box -> !frames.contains(box.kind()) && scene.node(box).isEmpty())
				.map(Box::text).skip(1).toList();
	}

	static Stream<String> recorded() {
		return Designs.read("testdata/diagram/lvm-extents.txt").lines().skip(1);
	}

	@ParameterizedTest
	@MethodSource("recorded")
	void volumesLieWhereLvmPutThem(String line) {
		String[] fields = line.split(" \\| ");
		StringBuilder text = new StringBuilder();
		List<String> devices = new ArrayList<>();
		for (String extents : fields[0].split(" ")) {
			String disk = "sd" + (char) ('b' + devices.size());
			text.append("disk " + disk + " size " + (4 * Integer.parseInt(extents) + 1) + "MiB\n");
			devices.add("/dev/" + disk);
		}
		text.append("volume-group g on " + String.join(", ", devices) + " local {\n");
		String[] volumes = fields[1].split(" ");
		for (int i = 0; i < volumes.length; i++) {
			String[] size = volumes[i].split("x");
			text.append("volume v" + i + " " + 4 * Integer.parseInt(size[0]) + "MiB"
					+ (size.length > 1 ? " { stripes " + size[1] + " }\n" : "\n"));
		}
		EffectiveCluster cluster = design(text + "}");
		VolumeExtents extents = VolumeExtents.of(cluster, cluster.volumes().groups().getFirst());
		assertEquals(List.of(fields[2].split(" ")), extents.devices().stream()
				.flatMap(device -> device.pieces().stream().map(piece -> piece.volume().name().value() + ":"
						+ extents.devices().indexOf(device) + ":" + piece.start() / EXTENT + "-"
						+ ((piece.start() + piece.bytes().orElseThrow()) / EXTENT - 1)))
				.sorted().toList());
	}

	@Test
	void aVolumeThatSpansIsOnBothStrips() {
		assertEquals(List.of("g on /dev/sdb", "a 100MiB", "g on /dev/sdc", "a 20MiB", "free 80MiB"),
				appendix(DISKS + "volume-group g on /dev/sdb, /dev/sdc local { volume a 120MiB }"));
	}

	@Test
	void onADeviceOfUnknownSizeOnlyTheOrderIsKnown() {
		assertEquals(List.of("g on /dev/sdx", "a 1GiB", "unknown"),
				appendix("volume-group g on /dev/sdx local { volume a 1GiB }"));
		assertEquals(List.of("g on /dev/sdx", "a 1GiB", "b (rest)"),
				appendix("volume-group g on /dev/sdx local { volume a 1GiB  volume b rest }"));
	}

	@Test
	void whatTheDesignDoesNotDecideIsUnknown() {
		assertEquals(List.of("g on /dev/sdb", "unknown", "g on /dev/sdx", "unknown",
				"/dev/g/a: place unknown, the size of a physical volume is unknown"),
				appendix(DISKS + "volume-group g on /dev/sdb, /dev/sdx local { volume a 8MiB }"));
		assertEquals(List.of("g on /dev/sdb", "a 8MiB", "unknown", "g on /dev/sdc", "unknown", "g on /dev/sdd",
				"unknown", "/dev/g/b: place unknown, LVM chooses the devices of its 2 stripes",
				"/dev/g/c: place unknown, it is created after b"),
				appendix(DISKS + "volume-group g on /dev/sdb, /dev/sdc, /dev/sdd local {\n"
						+ "volume a 8MiB  volume b 16MiB { stripes 2 }  volume c 8MiB }"));
		assertEquals(List.of("g on /dev/sdb", "unknown", "/dev/g/a: place unknown, it does not fit"),
				appendix(DISKS + "volume-group g on /dev/sdb local { volume a 1GiB }"));
	}

	@Test
	void storageThatOnlyServicesNameIsShown() {
		assertEquals(List.of("old", "vg", "vm1"), appendix("""
				define agent act { type ocf:heartbeat:LVM-activate  option vgname vg }
				service s { start agent act  start lvm l { vg-name old } }
				guest vm1 { }
				vm vm1 { }"""));
	}

	@Test
	void storageOfAConfigureBlockIsShown() {
		assertEquals(List.of("/dev/vg/lv", "gfs2 /shared on /dev/vg/lv", "vm1"), appendix("""
				configure cib {
					primitive l { agent ocf:heartbeat:LVM-activate  params { vgname vg  lvname lv } }
					primitive f {
						agent ocf:heartbeat:Filesystem
						params { device /dev/vg/lv  directory /shared  fstype "gfs2" }
					}
					primitive vm1 { agent ocf:heartbeat:VirtualDomain }
				}"""));
	}
}
