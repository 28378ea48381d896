package org.clusterwright.core.runbook.rhcs3;

import java.util.List;
import java.util.stream.Collectors;

import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.runbook.BundleChapter;
import org.clusterwright.core.runbook.RunbookCluster;
import org.clusterwright.core.runbook.Software;
import org.clusterwright.model.effective.RequiredPackage;
import org.clusterwright.model.stack.rhcs3.Packages;

/** The cluster's packages on EL6, and DRBD from ELRepo or from source. */
final class El6Software {
	private El6Software() {
	}

	static void write(RunbookCluster site, DocumentBuilder out) {
		List<RequiredPackage> needed = site.cluster().packages();
		out.chapter(Software.TITLE);
		Software.system(site, out);
		packages(site, out, needed);
		if (site.hasDrbd()) {
			drbd(site, out, needed);
		}
		out.run("Check that everything is installed. " + site.onAll(), "rpm -q " + needed.stream().map(RequiredPackage::name).collect(Collectors.joining(" ")));
		out.check(site.boxes(), "a version for every package" + (site.hasDrbd() ? " (DRBD built from source is not listed)" : ""));
	}

	private static void packages(RunbookCluster site, DocumentBuilder out, List<RequiredPackage> needed) {
		Software.packages(site, out);
		out.run(site.onAll(), "yum install " + needed.stream().filter(n -> !n.source().equals(Packages.ELREPO)).map(RequiredPackage::name).collect(Collectors.joining(" ")));
		out.text("**Without Internet:** if the bundle was exported with your RPM files, they are in its `packages` directory. Unpack and check it as in [[" + BundleChapter.TITLE + "]], then:");
		out.run(site.onAll(), "sh verify.sh --bundle && sed -n 's,.*  packages/,packages/,p' SHA256SUMS | xargs -d '\\n' yum -y --nogpgcheck localinstall");
	}

	private static void drbd(RunbookCluster site, DocumentBuilder out, List<RequiredPackage> needed) {
		out.section("DRBD");
		out.text("EL6 does not ship DRBD. Install it now, before the bundle, so that its sample files do not replace yours.");
		out.text("**From ELRepo**, which also provides updates. Copy its signing key and EL6 release package to the nodes, then:");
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
		out.text("Either way, disable it at boot:");
		out.run(site.onAll(), "chkconfig drbd off\nmodinfo drbd | grep ^version");
	}
}
