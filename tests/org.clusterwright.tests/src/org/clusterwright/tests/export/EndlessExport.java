package org.clusterwright.tests.export;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.clusterwright.core.bundle.BundleFormat;
import org.clusterwright.core.bundle.export.BundleExport;
import org.clusterwright.core.bundle.export.BundleRequest;
import org.clusterwright.tests.Designs;
import org.eclipse.core.runtime.NullProgressMonitor;

/** A process that exports two designs in turn to the same directory until it is killed: DIR FORMAT. */
public final class EndlessExport {
	private EndlessExport() {
	}

	static BundleRequest request(int version, Path directory, BundleFormat format) {
		return Exports.request(Designs.tutorial().replace("version 8", "version " + version), Designs.FORMATS, directory, format);
	}

	public static void main(String[] args) throws IOException {
		Path directory = Path.of(args[0]);
		BundleFormat format = BundleFormat.of(args[1]).orElseThrow();
		BundleRequest seven = request(7, directory, format);
		BundleRequest eight = request(8, directory, format);
		while (true) {
			BundleExport.write(seven, Optional.empty(), new NullProgressMonitor());
			BundleExport.write(eight, Optional.empty(), new NullProgressMonitor());
		}
	}
}
