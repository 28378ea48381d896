package org.clusterwright.remote.ui.status;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import org.clusterwright.apply.desk.DesktopAdvice;
import org.clusterwright.apply.operate.Request;
import org.clusterwright.core.diagram.Palette;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.text.VisibleText;
import org.clusterwright.remote.ui.resources.Operator;
import org.clusterwright.remote.ui.status.CauseRow.Content;
import org.clusterwright.status.AdvisedAction;
import org.clusterwright.status.ClusterStatus;
import org.clusterwright.status.Concern;
import org.clusterwright.status.FailoverObstacle;
import org.clusterwright.status.StatusCause;
import org.clusterwright.ui.diagram.Miniature;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.ScrolledComposite;
import org.eclipse.swt.dnd.Clipboard;
import org.eclipse.swt.dnd.TextTransfer;
import org.eclipse.swt.dnd.Transfer;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;

/** What is wrong with the cluster, the worst first, each cause in a line that unfolds. */
public final class JudgementText {
	private static final Set<String> UNCHECKED = Set.of(Concern.UNCHECKED.id(), Concern.START_UNCHECKED.id(),
			Concern.NODE_DIFFERS.id());

	private record RowKey(String cause, List<AdvisedAction> actions) {
	}

	private final ScrolledComposite scroller;
	private final Composite list;
	private final Runnable resized;
	private final Map<RowKey, CauseRow> rows = new HashMap<>();
	/** Which causes the user has folded or unfolded. */
	private final Map<String, Boolean> isOpen = new HashMap<>();
	private Optional<Operator> operator = Optional.empty();
	private List<Content> shown = List.of();

	/** @param resized is called when it may need another height */
	public JudgementText(Composite parent, Runnable resized) {
		this.resized = resized;
		scroller = new ScrolledComposite(parent, SWT.V_SCROLL);
		// An overlay scroll bar would hide that the list goes on.
		scroller.setScrollbarsMode(SWT.NONE);
		scroller.setExpandHorizontal(true);
		scroller.setExpandVertical(true);
		scroller.setShowFocusedControl(true);
		scroller.getVerticalBar().setIncrement(16);
		list = new Composite(scroller, SWT.NONE);
		list.setData("org.clusterwright.id", "status.judgements");
		GridLayoutFactory.fillDefaults().margins(8, 4).spacing(0, 4).applyTo(list);
		scroller.setContent(list);
		scroller.addListener(SWT.Resize, e -> scroller.setMinHeight(height(scroller.getSize().x)));
	}

	Control control() {
		return scroller;
	}

	/** What it needs to show all at this width, in pixels. */
	int height(int width) {
		return list.computeSize(Math.max(1, width - scroller.getVerticalBar().getSize().x), SWT.DEFAULT).y;
	}

	/** @param isFenced whether that is why a node is down */
	public void show(ClusterStatus status, Predicate<String> isFenced, Optional<Operator> nextOperator) {
		if (!nextOperator.equals(operator)) {
			show(List.of());
			operator = nextOperator;
		}
		// An apply puts the rest in context. A node that has not answered yet is no news while connecting.
		List<String> work = status.judgements().stream().filter(j -> j.concern().isAboutApply())
				.map(j -> j.concern().id()).toList();
		// Notes on what is not checked would read as part of the trouble.
		boolean isCalm = status.causes().stream().allMatch(cause -> cause.severity() == Severity.INFO);
		List<Content> next = new ArrayList<>();
		Map<String, Integer> counts = new HashMap<>();
		for (StatusCause cause : status.causes().stream()
				.sorted(Comparator.comparing(each -> !work.contains(each.code())))
				.filter(each -> isCalm || each.severity() != Severity.INFO || !UNCHECKED.contains(each.code()))
				.filter(each -> !status.judgements().isEmpty() || !each.code().equals(FailoverObstacle.NO_ANSWER.id()))
				.filter(each -> !each.code().equals(FailoverObstacle.NOT_ASKED_YET.id())).toList()) {
			String topic = cause.code() + " " + cause.about();
			Optional<String> handled = handled(cause, status, isFenced);
			String advice = handled.orElse(operator.isPresent() ? cause.advice() : withoutButtons(cause));
			String effects = cause.effects().stream().map(effect -> "\u2022 " + effect + "\n")
					.collect(Collectors.joining());
			next.add(new Content(topic + " " + counts.merge(topic, 1, Integer::sum), color(cause.severity()),
					sign(cause.severity()) + cause.summary(), (((cause.quotesNode() ? "" : cause.means()) + " " + DesktopAdvice.text(advice)).strip() + "\n" + effects).strip(),
					handled.isPresent() || operator.isEmpty() ? List.of() : cause.actions(),
					operator.isEmpty() || next.isEmpty() && !cause.code().equals(Concern.UNCHECKED.id()),
					cause.code().equals(Concern.NODE_DOWN.id())));
		}
		if (next.isEmpty()) {
			boolean asked = status.isCertain();
			next.add(new Content("", asked ? palette().good() : palette().faint(), asked ? Messages.judged_fine
					: status.nodes().stream().anyMatch(status::isStale) ? Messages.judged_stale
					: Messages.judged_connecting, "", List.of(), false, false));
		}
		if (isCalm && operator.isPresent() && !status.failover().notes().isEmpty()) {
			next.add(new Content("limits", palette().faint(), sign(Severity.INFO) + Messages.judged_limits, String.join(" ", status.failover().notes()), List.of(), false, false));
		}
		if (!next.equals(shown)) {
			show(next);
		}
	}

	private static String withoutButtons(StatusCause cause) {
		return cause.advice() + cause.actions().stream().findFirst().filter(action -> !action.isLastResort())
				.flatMap(Request::of).map(cure -> " " + NLS.bind(Messages.cause_keep, VisibleText.of(cure.title())))
				.orElse("");
	}

	/** Folded details are included. */
	private void copyAll() {
		String text = shown.stream().map(content -> (content.says() + "\n" + content.details()).strip() + "\n")
				.collect(Collectors.joining("\n"));
		Clipboard clipboard = new Clipboard(list.getDisplay());
		clipboard.setContents(new Object[] { text }, new Transfer[] { TextTransfer.getInstance() });
		clipboard.dispose();
	}

	private void show(List<Content> next) {
		shown = next;
		isOpen.keySet().retainAll(next.stream().map(Content::key).toList());
		Set<RowKey> gone = new HashSet<>(rows.keySet());
		for (Content content : next) {
			RowKey key = new RowKey(content.key(), content.actions());
			gone.remove(key);
			CauseRow row = rows.computeIfAbsent(key, same -> new CauseRow(list, content,
					action -> operator.flatMap(present -> present.cure(action)), open -> {
						isOpen.put(content.key(), open);
						show(shown);
					}, this::copyAll));
			row.moveBelow(null);
			row.show(content, isOpen.getOrDefault(content.key(), content.isOpen()));
		}
		gone.forEach(key -> rows.remove(key).dispose());
		scroller.setMinHeight(height(scroller.getSize().x));
		list.layout(true, true);
		resized.run();
	}

	/** What takes the place of the advice: nobody needs to go and look at a node that the cluster is dealing with. */
	private static Optional<String> handled(StatusCause cause, ClusterStatus status, Predicate<String> isFenced) {
		boolean isPending = status.judgements().stream()
				.anyMatch(j -> j.concern() == Concern.FENCING && j.name().equals(cause.about()));
		return Optional.of(isPending ? "" : Messages.judged_fenced).filter(
				any -> cause.code().equals(Concern.NODE_DOWN.id()) && (isPending || isFenced.test(cause.about())));
	}

	private Palette palette() {
		return Miniature.palette(list);
	}

	private static String sign(Severity severity) {
		return switch (severity) {
			case ERROR -> "\u2716 ";
			case WARNING -> "\u25b2 ";
			case INFO -> "\u25cb ";
		};
	}

	private int color(Severity severity) {
		return switch (severity) {
			case ERROR -> palette().alarm();
			case WARNING -> palette().caution();
			case INFO -> palette().faint();
		};
	}
}
