package org.clusterwright.ui.editor.forms.pages;

import static org.clusterwright.core.editing.properties.SettingProperty.in;
import static org.clusterwright.core.editing.properties.SettingProperty.of;
import static org.clusterwright.model.design.DesignPackage.Literals.DRBD_PEER__DISK;
import static org.clusterwright.model.design.DesignPackage.Literals.DRBD_RESOURCE__DISK;
import static org.clusterwright.model.design.DesignPackage.Literals.DRBD_RESOURCE__HOSTS;
import static org.clusterwright.model.design.DesignPackage.Literals.DRBD_RESOURCE__LABEL;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import org.clusterwright.core.editing.edits.ElementNames;
import org.clusterwright.core.editing.facts.ConfiguredResources;
import org.clusterwright.core.editing.facts.DrbdFacts;
import org.clusterwright.core.editing.facts.SizeTexts;
import org.clusterwright.core.editing.forms.ReplicaNetworkProperty;
import org.clusterwright.core.editing.properties.Derivation;
import org.clusterwright.core.editing.properties.DualPrimaryProperty;
import org.clusterwright.core.editing.properties.FeatureProperty;
import org.clusterwright.core.editing.properties.FormArea;
import org.clusterwright.core.editing.properties.ParameterRow;
import org.clusterwright.core.editing.properties.PeerProperty;
import org.clusterwright.core.editing.properties.Property;
import org.clusterwright.core.editing.properties.ReferencesProperty;
import org.clusterwright.dsl.ide.ElementPath;
import org.clusterwright.model.design.Drbd;
import org.clusterwright.model.design.DrbdResource;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.effective.DrbdSums;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.ReplicaDisk;
import org.clusterwright.model.effective.ReplicatedResource;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.effective.StorageLayout;
import org.clusterwright.ui.editor.forms.ConfiguredNote;
import org.clusterwright.ui.editor.forms.DesignFormPage;
import org.clusterwright.ui.editor.forms.ElementActions;
import org.clusterwright.ui.editor.forms.ElementColumn;
import org.clusterwright.ui.editor.forms.ElementTree;
import org.clusterwright.ui.editor.forms.FormHost;
import org.clusterwright.ui.editor.forms.FormMessages;
import org.clusterwright.ui.editor.forms.FormSection;
import org.clusterwright.ui.editor.forms.OptionTable;
import org.clusterwright.ui.editor.forms.Outline;
import org.clusterwright.ui.editor.forms.OutlineMessages;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.swt.widgets.Composite;

/** DRBD: what holds for all resources, and the resources with their hosts, disks and options. */
public final class DrbdPage extends DesignFormPage {
	private Outline outline;

	public DrbdPage(FormHost editor) {
		super(editor, FormArea.DRBD, FormMessages.drbd_title);
	}

	@Override
	protected void fill(Composite body) {
		outline = outline(body, row -> List.of());
		resources();
		resource(outline.form(FormMessages.drbd_resource, DrbdResource.class));
		hosts(outline.form(FormMessages.drbd_hosts, DrbdResource.class));
		new OptionTable(outline.form(FormMessages.drbd_options, DrbdResource.class), "options", 6, true,
				ParameterRow::drbd);
		offsets(outline.form(FormMessages.drbd_columnMetaDisk, DrbdResource.class).folded());
		Outline.Heading all = outline.heading(OutlineMessages.drbdSettings).when(state -> drbd().isPresent())
				.holding(Drbd.class::isInstance);
		common(all.section(FormMessages.drbd_common, this::drbd));
		policies(all.section(FormMessages.drbd_splitBrain, this::drbd));
		startup(all.section(FormMessages.drbd_startup, this::drbd));
		new OptionTable(all.section(FormMessages.drbd_commonOptions, this::drbd), "common-options", 9, true,
				o -> ParameterRow.drbd(o).stream().filter(row -> !row.id().equals("version")).toList());
	}

	private Optional<ElementPath> drbd() {
		return state().flatMap(s -> Statements.first(s.cluster(), Drbd.class)).map(ElementPath::of);
	}

	private static Derivation replicated(java.util.function.Function<ReplicatedResource, Optional<? extends Effective<?>>> value) {
		return (c, o) -> DrbdFacts.resource(c, o).flatMap(value);
	}

	private void common(FormSection section) {
		section.choice("drbd-version", FormMessages.drbd_version, of("version"));
		section.choice("protocol", FormMessages.drbd_protocol, of("protocol").derivedBy((c, o) -> c.replication().protocol()));
		section.text("rate", FormMessages.drbd_rate, of("rate"));
		section.check("dual-primary", FormMessages.drbd_dualPrimary, new DualPrimaryProperty());
		section.text("meta-disk", FormMessages.drbd_metaDisk, of("meta-disk"));
		section.text("first-port", FormMessages.drbd_firstPort, of("first-port"));
		section.text("first-minor", FormMessages.drbd_firstMinor, of("first-minor"));
		section.choice("usage-count", FormMessages.drbd_usageCount, of("usage-count"));
	}

	private void policies(FormSection section) {
		section.choice("zero-primaries", FormMessages.drbd_zeroPrimaries, in("split-brain", "zero-primaries"));
		section.choice("one-primary", FormMessages.drbd_onePrimary, in("split-brain", "one-primary"));
		section.choice("two-primaries", FormMessages.drbd_twoPrimaries, in("split-brain", "two-primaries"));
	}

	private void startup(FormSection section) {
		section.text("wfc-timeout", FormMessages.drbd_wfcTimeout, in("startup", "wfc-timeout"));
		section.text("degr-wfc-timeout", FormMessages.drbd_degrWfcTimeout, in("startup", "degr-wfc-timeout"));
	}

	private void resources() {
		ElementColumn disk = ElementColumn.of(FormMessages.drbd_columnDisk, 8, FeatureProperty.of(DRBD_RESOURCE__DISK));
		Outline.Heading all = outline.heading(FormMessages.drbd_resources, s -> Statements.first(s.cluster(),
				Drbd.class).map(d -> Statements.all(d, DrbdResource.class)).orElse(List.of()));
		ElementTree resources = all.table("resources", Additions.NAME, disk,
				ElementColumn.shown(FormMessages.drbd_columnDevice, 10, e -> replica(e).map(r -> r.volume().device().value()).orElse("")),
				new ElementColumn(FormMessages.drbd_columnPort, 5, Optional.of(of("port").derivedBy(DrbdFacts::port)),
				e -> state().map(s -> DrbdFacts.differingPorts(s.effective(), e)).orElse("")),
				ElementColumn.shown(FormMessages.drbd_columnUsable, 9, e -> replica(e).flatMap(r -> r.volume().usableBytes()).map(SizeTexts::of).orElse("")));
		resources.whenEmpty(FormMessages.drbd_noResources);
		new ConfiguredNote(resources, ConfiguredResources.Kind.DRBD);
		new ElementActions(resources).removable().movable();
		Additions.fill(outline);
	}

	private Optional<ReplicatedResource> replica(EObject design) {
		return state().flatMap(s -> DrbdFacts.resource(s.effective(), design));
	}

	private static Property hosts() {
		return ReferencesProperty.of(DRBD_RESOURCE__HOSTS).derivedBy(DrbdFacts::hosts);
	}

	private static void resource(FormSection section) {
		section.text("resource-name", FormMessages.forms_name, FeatureProperty.name());
		section.text("disk", FormMessages.drbd_disk, FeatureProperty.of(DRBD_RESOURCE__DISK));
		section.choice("network", OutlineMessages.replicaNetwork, new ReplicaNetworkProperty());
		section.text("hosts", FormMessages.drbd_between, hosts());
		section.check("resource-dual-primary", FormMessages.drbd_resourceDualPrimary, new DualPrimaryProperty());
		section.text("port", FormMessages.drbd_port, of("port").derivedBy(DrbdFacts::port));
		section.text("device", FormMessages.drbd_device, of("device").derivedBy(replicated(r -> Optional.of(r.volume().device()))));
		section.fact("usable", FormMessages.drbd_usable, DrbdFacts::usable);
		section.text("label", FormMessages.drbd_label, FeatureProperty.of(DRBD_RESOURCE__LABEL).derivedBy(replicated(r -> Optional.of(r.label()))));
		section.choice("resource-protocol", FormMessages.drbd_protocol,
				of("protocol").derivedBy((c, o) -> DrbdFacts.resource(c, o).map(r -> c.replication().protocol(r))));
		section.text("resource-rate", FormMessages.drbd_rate, of("rate").derivedBy((c, o) -> DrbdFacts.option(c, o, "syncer", "rate")));
		section.text("minor", FormMessages.drbd_minor, of("minor").derivedBy(replicated(r -> Optional.of(r.volume().minor()))));
		section.text("resource-meta-disk", FormMessages.drbd_metaDisk, of("meta-disk").derivedBy(replicated(r -> r.volume().disks().stream().findFirst().map(ReplicaDisk::metaDisk))));
	}

	private static void offsets(FormSection section) {
		section.note(FormMessages.drbd_offsetsNote);
		section.fact("md-offset", FormMessages.drbd_metaOffset, (c, o) -> DrbdFacts.offset(c, o, DrbdSums::mdOffset));
		section.fact("al-offset", FormMessages.drbd_logOffset, (c, o) -> DrbdFacts.offset(c, o, DrbdSums::alOffset));
		section.fact("bm-offset", FormMessages.drbd_bitmapOffset, (c, o) -> DrbdFacts.offset(c, o, DrbdSums::bmOffset));
	}

	/** One row a host. The columns are made anew for each resource, so that a cell always writes to the one that its title names. */
	private void hosts(FormSection section) {
		section.note(FormMessages.drbd_hostsNote);
		ElementTree.table(section, "peers", 3, s -> outline.around(DrbdResource.class)
				.map(r -> DrbdFacts.hostsOf(s.effective(), r)).orElse(List.of())).columnsFrom(state -> {
			List<ElementColumn> columns = new ArrayList<>(List.of(ElementColumn.shown(FormMessages.drbd_columnHost, 14, n -> String.valueOf(((Node) n).getName()))));
			outline.around(DrbdResource.class).filter(r -> r.getName() != null)
					.ifPresent(r -> columns.addAll(columns(r.getName())));
			if (columns.size() > 1 && !hasMetadataDisk(state.effective(), outline.around(DrbdResource.class).get())) {
				columns.removeLast();
			}
			return columns;
		});
	}

	/** Internal metadata is the same on every node, and needs no column. */
	private static boolean hasMetadataDisk(EffectiveCluster cluster, DrbdResource resource) {
		return DrbdFacts.resource(cluster, resource).stream().flatMap(found -> found.volume().disks().stream())
				.anyMatch(disk -> !disk.metaDisk().value().equals("internal"));
	}

	private List<ElementColumn> columns(String resource) {
		return List.of(
				ElementColumn.of(org.eclipse.osgi.util.NLS.bind(FormMessages.drbd_columnPeerDisk, resource), 12,
						new PeerProperty(resource, FeatureProperty.of(DRBD_PEER__DISK), (c, n) -> disk(c, resource, n).flatMap(d -> diskName(c, d)))),
				ElementColumn.of(FormMessages.drbd_columnAddress, 12,
						new PeerProperty(resource, of("address"), (c, n) -> disk(c, resource, n).flatMap(d -> d.host().address()))),
				ElementColumn.of(FormMessages.drbd_columnPort, 7, new PeerProperty(resource, of("port"), (c, n) -> disk(c, resource, n).map(d -> d.host().port()))),
				ElementColumn.of(FormMessages.drbd_columnMetaDisk, 10, new PeerProperty(resource, of("meta-disk"), (c, n) -> disk(c, resource, n).map(ReplicaDisk::metaDisk))));
	}

	private static Optional<Effective<String>> diskName(EffectiveCluster cluster, ReplicaDisk disk) {
		StorageLayout layout = cluster.partitions().of(disk.host().node());
		return disk.disk().map(path -> path.map(device -> ElementNames.device(layout, device)));
	}

	private static Optional<ReplicaDisk> disk(EffectiveCluster cluster, String resource, EObject node) {
		return cluster.replication().resources().stream().filter(r -> r.name().value().equals(resource)).findFirst().flatMap(r -> DrbdFacts.disk(cluster, r.design(), node));
	}
}
