package org.clusterwright.core.imports;

import java.util.Collection;
import java.util.List;

import org.clusterwright.formats.corosync.CorosyncConf;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.ImportableFormat;
import org.clusterwright.model.catalog.ManagedPart;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.design.Statement;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.Settings;

/** Makes an imported design manage the cluster's own configuration, as far as it was read, and nothing else. */
final class ImportedScope {
	private ImportedScope() {
	}

	static void mark(DesignDraft draft, Collection<ImportableFormat> read) {
		List<ManagedPart> parts = read.stream().filter(ImportableFormat::listsNodes)
				.map(format -> format instanceof CorosyncConf ? ManagedPart.COROSYNC : ManagedPart.RESOURCES)
				.distinct().sorted().toList();
		if (!parts.isEmpty()) {
			Setting setting = Parameters.setting(ManagedPart.KEY,
					parts.stream().map(ManagedPart::word).map(Parameters::text).toList());
			List<Statement> statements = draft.design().getStatements();
			statements.add(Settings.find(draft.design(), "stack").map(statements::indexOf).orElse(-1) + 1, setting);
			draft.comment(setting, List.of("The rest is only described: storage, network, packages, start at boot "
					+ "and so on."));
		}
	}
}
