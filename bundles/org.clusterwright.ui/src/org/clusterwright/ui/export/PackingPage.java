package org.clusterwright.ui.export;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.core.export.CargoFolder;
import org.clusterwright.core.files.IoMessages;
import org.clusterwright.core.packing.Cargo;
import org.clusterwright.core.packing.Collector;
import org.clusterwright.core.packing.PackingList;
import org.clusterwright.core.packing.PackingText;
import org.clusterwright.core.packing.Shipment;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.ui.Messages;
import org.clusterwright.ui.generate.ReadyDesign;
import org.eclipse.core.runtime.ICoreRunnable;
import org.eclipse.core.runtime.jobs.Job;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.jface.wizard.WizardPage;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Display;
import org.eclipse.swt.widgets.Table;
import org.eclipse.swt.widgets.TableColumn;
import org.eclipse.swt.widgets.TableItem;
import org.eclipse.swt.widgets.Text;

/** Shows the packing list, and how much of it the bundles will carry. */
final class PackingPage extends WizardPage {
	private static final int ROWS = 8;

	private final ReadyDesign.Ready design;
	private final TargetPage target;
	private final SecretsPage secrets;
	private Table table;
	private Text advice;
	/** Only the latest reading of the folder is shown. */
	private int readings;

	PackingPage(ReadyDesign.Ready design, TargetPage target, SecretsPage secrets) {
		super("packing");
		this.design = design;
		this.target = target;
		this.secrets = secrets;
		setTitle(Messages.export_packingTitle);
		setDescription(Messages.export_packingDescription);
	}

	@Override
	public void createControl(Composite parent) {
		Composite page = new Composite(parent, SWT.NONE);
		GridLayoutFactory.swtDefaults().margins(10, 10).applyTo(page);
		table = new Table(page, SWT.BORDER | SWT.FULL_SELECTION);
		table.setData("org.clusterwright.id", "export.packing");
		table.setHeaderVisible(true);
		PackingText.HEAD.forEach(title -> new TableColumn(table, SWT.NONE).setText(title));
		GridDataFactory.fillDefaults().grab(true, true).hint(0, table.getItemHeight() * ROWS).applyTo(table);
		advice = new Text(page, SWT.MULTI | SWT.WRAP | SWT.READ_ONLY | SWT.V_SCROLL);
		advice.setData("org.clusterwright.id", "export.packing.advice");
		GridDataFactory.fillDefaults().grab(true, false).hint(0, advice.getLineHeight() * 4).applyTo(advice);
		setControl(page);
	}

	@Override
	public void setVisible(boolean isVisible) {
		super.setVisible(isVisible);
		if (isVisible) {
			read();
			table.setFocus();
		}
	}

	private void read() {
		int reading = ++readings;
		table.removeAll();
		advice.setText(Messages.export_packingReading);
		Optional<Path> folder = target.packages();
		boolean managedOnly = target.isManagedOnly();
		// The wizard does not finish with a seal that lacks a value.
		Optional<Predicate<String>> seal = secrets.isSealing() ? Optional.of(name -> true) : Optional.empty();
		boolean isSigned = secrets.signature().hasKey();
		Display display = table.getDisplay();
		Job.createSystem(Messages.export_packingReading, (ICoreRunnable) monitor -> {
			EffectiveCluster cluster = Stacks.effective(design.snapshot().design().root().orElseThrow());
			PackingList list = PackingList.of(cluster, design.plan(), managedOnly);
			List<String> sentences = new ArrayList<>();
			Shipment shipment = new Shipment(cluster, list, cargo(folder, cluster, list, sentences), seal, isSigned);
			sentences.addAll(shipment.warnings());
			display.asyncExec(() -> {
				if (reading == readings && !table.isDisposed()) {
					show(shipment, sentences);
				}
			});
		}).schedule();
	}

	private Optional<Cargo> cargo(Optional<Path> folder, EffectiveCluster cluster, PackingList list,
			List<String> sentences) {
		if (folder.isEmpty()) {
			sentences.add(Collector.supports(cluster.stack().name())
					? NLS.bind(Messages.export_packingCollect, design.file().getName())
					: Messages.export_packingByHand);
			return Optional.empty();
		}
		try {
			return Optional.of(CargoFolder.read(folder.get(), cluster.stack(), list));
		} catch (IOException e) {
			sentences.add(IoMessages.of(e));
			return Optional.empty();
		}
	}

	private void show(Shipment shipment, List<String> sentences) {
		// What is missing comes first.
		shipment.list().items().stream().sorted(Comparator.comparing(shipment::includes))
				.forEach(item -> new TableItem(table, SWT.NONE).setText(shipment.row(item).toArray(String[]::new)));
		Stream.of(table.getColumns()).forEach(TableColumn::pack);
		// The state must be seen without scrolling, so the long reasons come last.
		table.setColumnOrder(new int[] {0, 1, 3, 2});
		advice.setText(sentences.isEmpty() ? Messages.export_packingComplete : sentences.stream()
				.map(text -> Character.toUpperCase(text.charAt(0)) + text.substring(1) + ".")
				.collect(Collectors.joining("\n")));
	}
}
