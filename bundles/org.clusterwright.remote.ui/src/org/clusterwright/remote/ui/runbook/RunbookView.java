package org.clusterwright.remote.ui.runbook;

import java.util.List;
import java.util.Optional;
import org.clusterwright.core.bundle.export.Manuals;
import org.clusterwright.core.document.Block;
import org.clusterwright.core.document.RichText;
import org.clusterwright.core.editing.session.ClusterSnapshot;
import org.clusterwright.core.runbook.RunbookSection;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.remote.ui.cluster.LiveClusters;
import org.clusterwright.remote.ui.cluster.PlaceBadge;
import org.clusterwright.status.live.LiveCluster;
import org.eclipse.core.runtime.ICoreRunnable;
import org.eclipse.core.runtime.jobs.Job;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.jface.layout.PixelConverter;
import org.eclipse.swt.SWT;
import org.eclipse.swt.layout.GridData;
import org.eclipse.swt.layout.GridLayout;
import org.eclipse.swt.widgets.Combo;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Display;
import org.eclipse.ui.PlatformUI;
import org.eclipse.ui.part.ViewPart;

/** The runbook of the window's design, one section at a time, with buttons that send its commands to the nodes it names. */
public final class RunbookView extends ViewPart {
	public static final String ID = "org.clusterwright.remote.ui.runbook";
	private static final int ONE_LINE_CHARACTERS = 80;
	private static final int TWO_LINES_CHARACTERS = 45;

	private PlaceBadge badge;
	private Combo chapters;
	private Combo titles;
	private SectionText text;
	private SendBar bar;
	private Optional<LiveCluster> cluster = Optional.empty();
	private List<RunbookSection> sections = List.of();
	/** Builds the runbook of the latest text; the result of any other job is out of date. */
	private Job building;
	private Runnable leave = () -> {
	};

	@Override
	public void createPartControl(Composite parent) {
		PlatformUI.getWorkbench().getHelpSystem().setHelp(parent, ID);
		GridLayoutFactory.fillDefaults().spacing(0, 0).applyTo(parent);
		Composite head = new Composite(parent, SWT.NONE);
		GridLayoutFactory.fillDefaults().numColumns(3).margins(6, 4).applyTo(head);
		GridDataFactory.fillDefaults().grab(true, false).applyTo(head);
		badge = new PlaceBadge(head);
		chapters = combo(head, "runbook.chapter", this::showChapter);
		titles = combo(head, "runbook.section", this::showSection);
		head.addListener(SWT.Resize, e -> arrange(head));
		text = new SectionText(parent, () -> bar.show(cluster, text.selection()));
		GridDataFactory.fillDefaults().grab(true, true).hint(1, 1).applyTo(text.control());
		bar = new SendBar(parent, getSite().getPage(), text::markSent);
		GridDataFactory.fillDefaults().grab(true, false).hint(1, SWT.DEFAULT).applyTo(bar);
		showSection();
		leave = LiveClusters.follow(getSite().getPage(), this::turnTo, this::build);
	}

	/** In a narrow view or with a large font, each list needs a line of its own. */
	private void arrange(Composite head) {
		int characters = head.getSize().x / new PixelConverter(head).convertWidthInCharsToPixels(1);
		int columns = characters >= ONE_LINE_CHARACTERS ? 3 : characters >= TWO_LINES_CHARACTERS ? 2 : 1;
		((GridLayout) head.getLayout()).numColumns = columns;
		((GridData) titles.getLayoutData()).horizontalSpan = columns == 2 ? 2 : 1;
		titles.requestLayout();
	}

	private static Combo combo(Composite parent, String id, Runnable chosen) {
		Combo combo = new Combo(parent, SWT.READ_ONLY);
		combo.setData("org.clusterwright.id", id);
		combo.addListener(SWT.Selection, e -> chosen.run());
		GridDataFactory.fillDefaults().grab(true, false).hint(1, SWT.DEFAULT).applyTo(combo);
		return combo;
	}

	private void turnTo(Optional<LiveCluster> next) {
		cluster = next;
		building = null;
		if (!badge.isDisposed()) {
			badge.setVisible(next.isPresent());
			next.ifPresent(c -> badge.show(c.place()));
			// One cluster's commands must not be on offer for another, even for a moment.
			show(List.of());
		}
	}

	private void build(ClusterSnapshot snapshot) {
		Display display = Display.getCurrent();
		Optional.ofNullable(building).ifPresent(Job::cancel);
		building = Job.createSystem(getPartName(), (ICoreRunnable) monitor -> {
			Job self = Job.getJobManager().currentJob();
			List<RunbookSection> built = sections(snapshot);
			display.asyncExec(() -> {
				if (building == self && !badge.isDisposed() && !built.equals(sections)) {
					show(built);
				}
			});
		});
		building.schedule();
	}

	private static List<RunbookSection> sections(ClusterSnapshot snapshot) {
		if (snapshot.plan().isEmpty() || snapshot.root().isEmpty()) {
			return List.of();
		}
		EffectiveCluster design = Stacks.effective(snapshot.root().get());
		List<String> nodes = design.nodes().stream().map(n -> n.name().value()).toList();
		return RunbookSection.of(Manuals.runbook(design, snapshot.plan().get(), Optional.empty()), nodes);
	}

	private void show(List<RunbookSection> next) {
		sections = next;
		offer(chapters, sections.stream().map(RunbookSection::chapter).distinct().toList());
		showChapter();
	}

	private List<RunbookSection> chapter() {
		return sections.stream().filter(s -> s.chapter().equals(chapters.getText())).toList();
	}

	private void showChapter() {
		offer(titles, chapter().stream().map(RunbookSection::title).toList());
		showSection();
	}

	/** Keeps the reader's place, also while the design has errors. */
	private static void offer(Combo combo, List<String> items) {
		combo.setEnabled(!items.isEmpty());
		if (!items.isEmpty() && !items.equals(List.of(combo.getItems()))) {
			int same = items.indexOf(combo.getText());
			combo.setItems(items.toArray(String[]::new));
			combo.select(Math.max(0, same));
			// An empty list is lower than a line of a large font.
			combo.requestLayout();
		}
	}

	private void showSection() {
		if (sections.isEmpty()) {
			text.show(List.of(new Block.Paragraph(RichText.of(Messages.empty))), List.of());
		} else {
			RunbookSection section = chapter().get(titles.getSelectionIndex());
			text.show(section.blocks(), section.steps());
		}
	}

	@Override
	public void setFocus() {
		text.control().setFocus();
	}

	@Override
	public void dispose() {
		leave.run();
		super.dispose();
	}
}
