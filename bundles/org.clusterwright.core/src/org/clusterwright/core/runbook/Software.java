package org.clusterwright.core.runbook;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.document.RichText;
import org.clusterwright.core.facts.SizeTexts;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveVolume;
import org.clusterwright.model.effective.RequiredPackage;
import org.clusterwright.model.effective.VolumeSize;
import org.clusterwright.model.stack.rhcs3.Packages;

/** The operating system's and the cluster's packages, and where they come from; DRBD from ELRepo or from source. */
final class Software {
	static final String TITLE = "Install the software";

	private Software() {
	}

	static void write(RunbookCluster site, DocumentBuilder out) {
		List<RequiredPackage> needed = site.cluster().packages();
		out.chapter(TITLE);
		system(site, out);
		packages(site, out, needed);
		if (site.hasDrbd()) {
			drbd(site, out, needed);
		}
		out.run("Is everything there? " + site.onAll(), "rpm -q " + needed.stream().map(RequiredPackage::name).collect(Collectors.joining(" ")));
		out.check(site.boxes(), "a version for every package" + (site.hasDrbd() ? " (DRBD built from source is not listed)" : ""));
	}

	private static void system(RunbookCluster site, DocumentBuilder out) {
		out.section("The operating system");
		out.text("A minimal installation is enough. In the installer give " + (site.nodes().size() == 1 ? "the machine its full name:" : "each machine its full name; the cluster insists on it:"));
		out.table(List.of("Node", "Host name"), site.nodes().stream().map(n -> List.of(RunbookCluster.code(n), RunbookCluster.code(n.uname()))).toList());
		if (Disks.any(site)) {
			out.text("Create only the partitions that the system itself needs, without LVM unless the design has it there, and leave the rest of the disk free. [[" + Disks.TITLE + "]] has the sizes.");
		}
		arrays(site, out);
		List<EffectiveVolume> volumes = site.cluster().volumes().all().stream().filter(site.cluster().volumes()::isInstalled).toList();
		if (!volumes.isEmpty()) {
			out.text("Create these logical volumes in the installer too. Those below DRBD get no file system and no mount point.");
			out.table(List.of("Volume", "Size", "For"), volumes.stream().map(v -> List.of(RunbookCluster.code(v.device()), size(v), use(site, v))).toList());
		}
		out.run(site.onAll(), "uname -n");
	}

	private static void arrays(RunbookCluster site, DocumentBuilder out) {
		List<List<String>> rows = site.nodes().stream().map(site.cluster().partitions()::of).flatMap(l -> l.arrays().stream().filter(l.system()::isOn))
				.map(a -> List.of(RichText.value(a.device()), RichText.plain(a.level().value()), RunbookCluster.listed(a.members().stream().map(RunbookCluster::code).toList()),
						a.use().map(RichText::value).orElse(RunbookCluster.NOTHING), Optional.ofNullable(a.design().getFileSystem()).map(RichText::plain).orElse(RunbookCluster.NOTHING)))
				.distinct().toList();
		if (!rows.isEmpty()) {
			out.text("Create these RAID arrays in the installer too:");
			out.table(List.of("Array", "Level", "Members", "For", "File system"), rows);
		}
	}

	private static String size(EffectiveVolume volume) {
		VolumeSize size = volume.size().value();
		return size.bytes().isPresent() ? SizeTexts.of(size.bytes().getAsLong()) : RichText.value(size.amount());
	}

	private static String use(RunbookCluster site, EffectiveVolume volume) {
		return site.cluster().replication().resources().stream().filter(r -> DrbdChapter.isOn(site, r, volume)).findFirst().map(r -> "DRBD resource " + RunbookCluster.code(r.name()))
				.or(() -> volume.mount().map(m -> RunbookCluster.code(m.point()))).orElse(volume.isSwap() ? "swap" : "");
	}

	private static void packages(RunbookCluster site, DocumentBuilder out, List<RequiredPackage> needed) {
		out.section("Packages");
		out.table(List.of("Package", "From", "For"), needed.stream().map(n -> List.of(RichText.value(n.name()), RichText.plain(n.source()), RichText.plain(n.why()))).toList());
		out.run(site.onAll(), "yum install " + needed.stream().filter(n -> !n.source().equals(Packages.ELREPO)).map(RequiredPackage::name).collect(Collectors.joining(" ")));
		out.text("**Without Internet:** if the bundle was exported with your RPM files, they are in its directory `packages`. Unpack and check it as in [[" + BundleChapter.TITLE + "]], then:");
		out.run(site.onAll(), "sh verify.sh --bundle && sed -n 's,.*  packages/,packages/,p' SHA256SUMS | xargs -d '\\n' yum -y --nogpgcheck localinstall");
	}

	private static void drbd(RunbookCluster site, DocumentBuilder out, List<RequiredPackage> needed) {
		out.section("DRBD");
		out.text("EL6 comes without DRBD. Install it now, before the bundle, so that its sample files do not replace yours.");
		out.text("**From ELRepo**, which also has the updates. Carry its key and its release package for EL6 to the nodes, then:");
		out.run(site.onAll(), "rpm --import RPM-GPG-KEY-elrepo*\nrpm -Uvh elrepo-release-6*.rpm\nyum install " + needed.stream().filter(n -> n.source().equals(Packages.ELREPO)).map(RequiredPackage::name).collect(Collectors.joining(" ")));
		out.text("**Or from source.** This needs `gcc`, `make`, `flex` and the `kernel-devel` of the running kernel, and must be repeated for every new kernel:");
		out.run(site.onAll(), """
				tar -xzf drbd-8.3.11.tar.gz
				cd drbd-8.3.11
				./configure --prefix=/usr --localstatedir=/var --sysconfdir=/etc --with-utils --with-km --with-udev --with-rgmanager --with-bashcompletion
				make
				make install
				chkconfig --add drbd
				""");
		out.text("Either way it must not start at boot by itself:");
		out.run(site.onAll(), "chkconfig drbd off\nmodinfo drbd | grep ^version");
	}

	static List<EffectiveNode> drbdNodes(RunbookCluster site) {
		return site.nodes().stream().filter(n -> site.cluster().replication().resources().stream().anyMatch(r -> r.isOn(n))).toList();
	}
}
