package org.clusterwright.remote.ui.status;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.clusterwright.core.diagram.Palette;
import org.clusterwright.core.status.ClusterStatus;
import org.clusterwright.core.status.Concern;
import org.clusterwright.core.status.FailoverObstacle;
import org.clusterwright.core.status.FailoverOutlook.Reason;
import org.clusterwright.core.status.FailoverOutlook.Reply;
import org.clusterwright.core.status.Judgement;
import org.clusterwright.model.findings.Severity;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.StyleRange;
import org.eclipse.swt.custom.StyledText;
import org.eclipse.swt.graphics.Color;
import org.eclipse.swt.graphics.RGB;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;

/** What is wrong with the cluster, the worst first: in a coloured line, and below it what that means and what to do. Text that can be copied into a mail at night. */
public final class JudgementText {
	private static final int INDENT = 18;
	private static final int GAP = 8;

	private final StyledText text;
	private String shown = "";

	public JudgementText(Composite parent) {
		text = new StyledText(parent, SWT.MULTI | SWT.WRAP | SWT.READ_ONLY | SWT.V_SCROLL);
		text.setMargins(8, 6, 8, 6);
		text.setCaret(null);
		// An overlay scroll bar would hide that the text goes on, and one that appears on a resize covers the ends of lines.
		text.setScrollbarsMode(SWT.NONE);
		text.setData("org.clusterwright.id", "status.judgements");
	}

	StyledText control() {
		return text;
	}

	public void show(ClusterStatus status) {
		show(status, node -> false);
	}

	/** @param isFenced whether that is why a node is down */
	void show(ClusterStatus status, Predicate<String> isFenced) {
		StringBuilder words = new StringBuilder();
		List<StyleRange> styles = new ArrayList<>();
		List<Integer> indented = new ArrayList<>();
		List<Judgement> all = status.judgements().stream().filter(j -> !j.concern().isAboutApply())
				.map(j -> j.concern() == Concern.NODE_DOWN ? withFencing(j, status, isFenced) : j).toList();
		List<Integer> groups = new ArrayList<>();
		int line = 0;
		for (Judgement apply : status.judgements().stream().filter(j -> j.concern().isAboutApply()).toList()) {
			styles.add(new StyleRange(words.length(), apply.says().length() + 2, color(apply.severity()), null,
					SWT.BOLD));
			words.append("\u25cf ").append(apply.says()).append('\n');
			words.append(apply.means()).append(' ').append(apply.look()).append('\n');
			indented.add(line + 1);
			line += 2;
			groups.add(line);
		}
		// The reasons for the headline come next. A node that has not answered yet is no news while connecting.
		List<Reason> reasons = status.failover().reasons().stream()
				.filter(r -> !all.isEmpty() || r.obstacle() != FailoverObstacle.NO_ANSWER).toList();
		for (Reason reason : reasons) {
			styles.add(new StyleRange(words.length(), reason.says().length() + 2,
					color(reason.reply() == Reply.NO ? Severity.ERROR : Severity.WARNING), null, SWT.BOLD));
			words.append("\u25b6 ").append(reason.says()).append('\n').append(reason.look()).append('\n');
			indented.add(line + 1);
			line += 2;
			groups.add(line);
		}
		for (int i = 0; i < all.size(); i++) {
			Judgement judgement = all.get(i);
			if (i > 0 && !all.get(i - 1).isLike(judgement)) {
				groups.add(line);
			}
			StyleRange head = new StyleRange(words.length(), judgement.says().length() + 2, color(judgement.severity()), null, SWT.BOLD);
			styles.add(head);
			words.append("\u25cf ").append(judgement.says()).append('\n');
			line++;
			if (i + 1 == all.size() || !all.get(i + 1).isLike(judgement)) {
				indented.add(line++);
				words.append(judgement.means()).append(' ').append(judgement.look()).append('\n');
			}
		}
		if (words.isEmpty()) {
			boolean asked = status.isCertain();
			String said = asked ? Messages.judged_fine : status.nodes().stream().anyMatch(status::isStale) ? Messages.judged_stale : Messages.judged_connecting;
			styles.add(new StyleRange(0, said.length(), color(asked ? palette().good() : palette().faint()), null, SWT.BOLD));
			words.append(said);
		}
		String next = words.toString();
		if (next.equals(shown)) {
			return;
		}
		shown = next;
		int top = text.getTopPixel();
		text.setText(next);
		text.setStyleRanges(styles.toArray(StyleRange[]::new));
		for (int at : indented) {
			text.setLineIndent(at, 1, INDENT);
			text.setLineWrapIndent(at, 1, INDENT);
		}
		groups.forEach(g -> text.setLineVerticalIndent(g, GAP));
		text.setTopPixel(top);
	}

	/** Nobody needs to go and look at a node that the cluster is dealing with. */
	private static Judgement withFencing(Judgement down, ClusterStatus status, Predicate<String> isFenced) {
		boolean isPending = status.judgements().stream()
				.anyMatch(j -> j.concern() == Concern.FENCING && j.name().equals(down.name()));
		String look = isPending ? "" : isFenced.test(down.name()) ? Messages.judged_fenced : down.look();
		return new Judgement(down.concern(), down.thing(), down.name(), down.node(), down.says(), down.means(), look);
	}

	private Palette palette() {
		return palette(text);
	}

	static Palette palette(Control control) {
		RGB ground = control.getBackground().getRGB();
		return ground.red + ground.green + ground.blue < 3 * 128 ? Palette.DARK : Palette.LIGHT;
	}

	private Color color(Severity severity) {
		return switch (severity) {
			case ERROR -> color(palette().alarm());
			case WARNING -> color(palette().caution());
			case INFO -> color(palette().faint());
		};
	}

	static Color color(int rgb) {
		return new Color(rgb >> 16 & 0xFF, rgb >> 8 & 0xFF, rgb & 0xFF);
	}
}
