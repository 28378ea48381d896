package org.clusterwright.ui.export;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.core.bundle.BundleFormat;
import org.clusterwright.core.bundle.export.BundleExport;
import org.clusterwright.core.bundle.export.MissingItems;
import org.clusterwright.core.output.plan.ManagedFiles;
import org.clusterwright.core.output.plan.NodeTree;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Packaging;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.text.WordList;
import org.clusterwright.ui.Icons;
import org.clusterwright.ui.Messages;
import org.clusterwright.ui.PathField;
import org.clusterwright.ui.design.ExportChoices;
import org.clusterwright.ui.generate.ReadyDesign;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.jface.wizard.WizardPage;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Group;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.Table;
import org.eclipse.swt.widgets.TableItem;

/** What the bundles are for, where they go, in which format, and of which nodes. */
final class TargetPage extends WizardPage {
	private static final int ROWS = 2;
	private static final int NOTE_WIDTH = 600;

	private final ReadyDesign.Ready design;
	private final Path lastDirectory;
	private final Optional<Path> earlier;
	private final boolean isAnswered;
	private final boolean wasOnline;
	private KindFields kind;
	private PathField directory;
	private Table nodeTable;
	private Button online;
	private Composite guests;
	private BundleFormat format;
	private List<String> nodes = List.of();

	/**
	 * @param earlier    what a change would start from
	 * @param isAnswered whether the user has said already that this is a change since then, or none
	 */
	TargetPage(ExportSource source, Path lastDirectory, ExportChoices last, Optional<Path> earlier,
			boolean isAnswered) {
		super("target");
		this.design = source.ready();
		this.lastDirectory = lastDirectory;
		this.format = last.format();
		this.wasOnline = last.isOnline();
		this.earlier = earlier;
		this.isAnswered = isAnswered;
		setTitle(NLS.bind(Messages.export_titleOf, design.file().getName()));
		setDescription(Messages.export_targetDescription
				+ (source.unsaved().isPresent() ? "\n" + ExportMessages.unsaved : ""));
	}

	@Override
	public void createControl(Composite parent) {
		Composite page = new Composite(parent, SWT.NONE);
		GridLayoutFactory.swtDefaults().numColumns(3).margins(10, 10).applyTo(page);
		kind = new KindFields(page, earlier, this::check);
		if (isAnswered) {
			kind.answer(earlier.isPresent());
		}
		Composite reach = Question.ask(page, ExportMessages.reach, 2);
		Question.answer(reach, ExportMessages.offline, "export.offline").setSelection(!wasOnline);
		online = Question.answer(reach, ExportMessages.online, "export.online");
		online.setSelection(wasOnline);
		directory = PathField.directory(page, Messages.export_directory, "export.directory", lastDirectory.toString());
		directory.text().addListener(SWT.Modify, e -> check());
		Label note = new Label(page, SWT.NONE);
		note.setText(ExportMessages.folderNote);
		GridDataFactory.fillDefaults().span(3, 1).applyTo(note);
		formats(page);
		nodes(page);
		warnOfGuests(page);
		labelNodes();
		setControl(page);
		check();
	}

	@Override
	public void setVisible(boolean isVisible) {
		super.setVisible(isVisible);
		if (isVisible) {
			kind.setFocus();
		}
	}

	private void formats(Composite page) {
		Group group = new Group(page, SWT.NONE);
		group.setText(Messages.export_format);
		GridDataFactory.fillDefaults().grab(true, false).span(3, 1).applyTo(group);
		GridLayoutFactory.swtDefaults().applyTo(group);
		Map<BundleFormat, String> titles = new EnumMap<>(BundleFormat.class);
		titles.put(BundleFormat.TAR_GZ, Messages.export_formatTar);
		titles.put(BundleFormat.DIRECTORY, Messages.export_formatDirectory);
		if (design.snapshot().effective().orElseThrow().stack().packaging().format() == Packaging.Format.RPM) {
			titles.put(BundleFormat.RPM, Messages.export_formatRpm);
		}
		format = titles.containsKey(format) ? format : BundleFormat.TAR_GZ;
		titles.forEach((value, title) -> {
			Button button = new Button(group, SWT.RADIO);
			button.setText(title);
			button.setSelection(value == format);
			button.setData("org.clusterwright.id", "export.format." + value.word());
			button.addListener(SWT.Selection, e -> {
				if (button.getSelection()) {
					format = value;
				}
			});
		});
	}

	private void nodes(Composite page) {
		Label label = new Label(page, SWT.NONE);
		label.setText(Messages.export_nodes);
		GridDataFactory.swtDefaults().align(SWT.BEGINNING, SWT.BEGINNING).applyTo(label);
		nodeTable = new Table(page, SWT.CHECK | SWT.BORDER | SWT.V_SCROLL);
		nodeTable.setData("org.clusterwright.id", "export.nodes");
		for (NodeTree tree : design.plan().trees()) {
			TableItem item = new TableItem(nodeTable, SWT.NONE);
			boolean complete = design.snapshot().design().exportBlocker(List.of(tree.name())).isEmpty();
			item.setData(tree.name());
			item.setChecked(complete);
		}
		// The table takes the page's spare room. Asking for more would make the wizard as high as a small screen.
		int height = nodeTable.getItemHeight() * Math.min(ROWS, nodeTable.getItemCount());
		GridDataFactory.fillDefaults().grab(true, true).span(2, 1).hint(SWT.DEFAULT, height).applyTo(nodeTable);
		nodeTable.addListener(SWT.Selection, e -> check());
	}

	/** The user must leave the wizard to fix this, so it is said before any other page has been filled in. */
	private void warnOfGuests(Composite page) {
		List<String> names = MissingItems.guestsWithoutSystem(design.snapshot().effective().orElseThrow());
		if (names.isEmpty()) {
			return;
		}
		guests = new Composite(page, SWT.NONE);
		GridLayoutFactory.fillDefaults().numColumns(2).applyTo(guests);
		GridDataFactory.fillDefaults().grab(true, false).span(3, 1).applyTo(guests);
		new Label(guests, SWT.NONE).setImage(Icons.of(Severity.WARNING));
		Label label = new Label(guests, SWT.WRAP);
		label.setText(NLS.bind(ExportMessages.noSystemYet, WordList.of(names)));
		label.setData("org.clusterwright.id", "export.guests");
		GridDataFactory.fillDefaults().grab(true, false).hint(NOTE_WIDTH, SWT.DEFAULT).applyTo(label);
	}

	private void labelNodes() {
		EffectiveCluster cluster = design.snapshot().effective().orElseThrow();
		for (int i = 0; i < nodeTable.getItemCount(); i++) {
			NodeTree tree = design.plan().trees().get(i);
			boolean complete = design.snapshot().design().exportBlocker(List.of(tree.name())).isEmpty();
			nodeTable.getItem(i).setText(NLS.bind(complete ? Messages.export_node : Messages.export_nodeIncomplete,
					tree.name(), ManagedFiles.in(tree, cluster).size()));
		}
	}

	private void check() {
		List<String> checked = Arrays.stream(nodeTable.getItems()).filter(TableItem::getChecked).map(i -> (String) i.getData()).toList();
		nodes = checked.size() == nodeTable.getItemCount() ? List.of() : checked;
		Optional<String> problem = kind.complaint().or(directory::complaintOfTarget).or(() -> checked.isEmpty() ? Optional.of(Messages.export_noNodes) : Optional.empty())
				.or(() -> BundleExport.whyIncomplete(design.snapshot().design(), nodes));
		if (guests != null) {
			guests.setVisible(kind.isFirst() && design.snapshot().effective().orElseThrow().unmanaged().isEmpty());
		}
		setErrorMessage(problem.orElse(null));
		setPageComplete(problem.isEmpty() && kind.isAnswered());
		if (kind.isAnswered()) {
			setMessage(nodes.isEmpty() ? null : Messages.export_someNodes, INFORMATION);
		} else {
			setMessage(NLS.bind(ExportMessages.installedOpen, earlier.orElseThrow().getFileName()), INFORMATION);
		}
	}

	/** Whether the nodes can download their packages. */
	boolean isOnline() {
		return online.getSelection();
	}

	Path directory() {
		return directory.path().orElseThrow();
	}

	/** Empty for a first installation. */
	Optional<Path> since() {
		return kind.since();
	}

	BundleFormat format() {
		return format;
	}

	/** Empty for all, and then the cluster as a whole is bundled too. */
	List<String> nodes() {
		return nodes;
	}
}
