package org.clusterwright.tests.pacemaker;

import org.clusterwright.formats.cib.Cib;
import org.clusterwright.formats.corosync.CorosyncConf;
import org.clusterwright.tests.Designs;

/** The designs of these tests, and their files. */
final class Cases {
	private Cases() {
	}

	/** A case of testdata/pacemaker, or an EL6 example moved to EL9. */
	static String design(String name) {
		return name.endsWith(".cluster") ? Designs.read("examples/" + name).replace("stack rhcs3", "stack el9") : Designs.read("testdata/pacemaker/" + name + "/input.cluster");
	}

	static String cib(String design) {
		return new Cib().generate(Designs.effective(design)).getFirst().content().text();
	}

	static String corosync(String design) {
		return new CorosyncConf().generate(Designs.effective(design)).getFirst().content().text();
	}
}
