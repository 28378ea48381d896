package org.clusterwright.core.bundle.export;

import org.clusterwright.formats.NativeFile;
import org.clusterwright.model.effective.EffectiveCluster;

/** What must not be running while a file is replaced, in the words of MANIFEST: install.sh asks the machine. */
record InstallGuards(EffectiveCluster cluster) {
	static final String NONE = "-";

	String of(NativeFile file) {
		return switch (file) {
			case NativeFile.Whole whole -> cluster.files().guard(whole.path().text()).orElse(NONE);
			case NativeFile.Patch patch -> cluster.files().guard(patch.target().text()).orElse(NONE);
			case NativeFile.Step step -> NONE;
		};
	}
}
