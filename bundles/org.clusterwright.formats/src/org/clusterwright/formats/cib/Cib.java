package org.clusterwright.formats.cib;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

import org.clusterwright.formats.EditableFormat;
import org.clusterwright.formats.NativeChange;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativePath;
import org.clusterwright.formats.NativeSyntax;
import org.clusterwright.formats.config.ConfigEdits;
import org.clusterwright.formats.config.ParsedConfig;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.ImportableFormat;
import org.clusterwright.formats.imports.NativeFact;
import org.clusterwright.formats.imports.Probe;
import org.clusterwright.model.cib.CibStatements;
import org.clusterwright.model.config.CibView;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.stack.pacemaker.CibTree;
import org.clusterwright.model.text.DataLines;

/** The configuration to load into Pacemaker, and the step that loads it. Pacemaker does not read the file, so it never holds the value of a secret. */
public final class Cib implements EditableFormat, ImportableFormat {
	public static final NativePath PATH = new NativePath("/etc/pacemaker/cib.xml");
	/** Defines the shell functions schema_is_before and raise_schema. */
	public static final String RAISE_SCHEMA = DataLines.text(Cib.class, "raise-schema.sh");
	private static final Pattern ROOT = Pattern.compile("<(?:cib|crm_config)[\\s/>]");

	@Override
	public String id() {
		return "cib.xml";
	}

	@Override
	public List<NativeFile> generate(EffectiveCluster cluster) {
		return List.of(new NativeFile.Whole(PATH, 0600, NativeSyntax.XML, CibPrinter.print(CibTree.of(cluster)), Optional.empty(), true), LoadStep.of(cluster));
	}

	/** A fresh tree of what the file says, with the origin of each value. */
	public static ConfigElement tree(EffectiveCluster cluster) {
		return CibTree.of(cluster);
	}

	/** Unlike the installed file, this one gets the values of its secrets. */
	@Override
	public List<NativeFile> compared(EffectiveCluster cluster) {
		return List.of(new NativeFile.Whole(PATH, 0600, NativeSyntax.XML, CibPrinter.print(CibTree.of(cluster)), Optional.empty()));
	}

	@Override
	public boolean edits(NativePath path) {
		return path.equals(PATH);
	}

	@Override
	public List<NativeChange> changes(EffectiveCluster cluster, EffectiveNode node, NativeFile file, String edited) {
		List<NativeChange> parameters = CibParameterEdits.changes(cluster, file.content().text(), edited);
		return !parameters.isEmpty() ? parameters : new ConfigEdits(this, CibParser::parse, CibTree::derived,
				CibStatements.addsDefaults(cluster.design()) ? Map.of("property", "pacemaker") : Map.of()).changes(cluster, node, file, edited);
	}

	@Override
	public boolean wants(String path) {
		return path.endsWith("/cib.xml");
	}

	@Override
	public List<Probe> probes() {
		return List.of(Probe.command("/sos_commands/pacemaker/cib.xml", "cibadmin --query"), Probe.files("/var/lib/pacemaker/cib/cib.xml"));
	}

	@Override
	public boolean recognises(FoundFile file) {
		return ROOT.matcher(file.text()).find();
	}

	@Override
	public boolean listsNodes() {
		return true;
	}

	@Override
	public void read(List<FoundFile> files, DesignDraft draft) {
		new CibImport(files, draft).nodes();
	}

	@Override
	public void finish(List<FoundFile> files, DesignDraft draft) {
		new CibImport(files, draft).settings();
	}

	@Override
	public List<NativeFact> facts(String path, String text) {
		ParsedConfig parsed = CibParser.parse(text);
		return parsed.facts(new FoundState(new CibView(parsed.root())).elements());
	}

	@Override
	public String precedence(FoundFile used, FoundFile other) {
		if (CibImport.isFromPacemaker(used) && !CibImport.isFromPacemaker(other)) {
			return "that is the CIB that Pacemaker uses";
		}
		return CibImport.AGE.compare(used, other) > 0 ? "it is newer" : ImportableFormat.super.precedence(used, other);
	}

	@Override
	public boolean isState(NativeFact fact) {
		return CibImport.isState(fact);
	}

	@Override
	public boolean isAddition(NativeFact fact) {
		return !isState(fact);
	}
}
