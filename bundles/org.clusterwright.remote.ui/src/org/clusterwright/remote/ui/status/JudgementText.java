package org.clusterwright.remote.ui.status;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

import org.clusterwright.core.diagram.Palette;
import org.clusterwright.core.status.ClusterStatus;
import org.clusterwright.core.status.Concern;
import org.clusterwright.core.status.FailoverObstacle;
import org.clusterwright.core.status.StatusCause;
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
		List<Integer> groups = new ArrayList<>();
		// An apply puts the rest in context. A node that has not answered yet is no news while connecting.
		List<String> work = status.judgements().stream().filter(j -> j.concern().isAboutApply())
				.map(j -> j.concern().id()).toList();
		int line = 0;
		for (StatusCause cause : status.causes().stream()
				.sorted(Comparator.comparing(each -> !work.contains(each.code())))
				.filter(each -> !status.judgements().isEmpty() || !each.code().equals(FailoverObstacle.NO_ANSWER.id()))
				.toList()) {
			styles.add(new StyleRange(words.length(), cause.says().length() + 2, color(cause.severity()), null,
					SWT.BOLD));
			words.append("\u25cf ").append(cause.says()).append('\n');
			for (String effect : cause.effects()) {
				words.append("\u25b6 ").append(effect).append('\n');
				indented.add(++line);
			}
			words.append((cause.means() + " " + advice(cause, status, isFenced)).strip()).append('\n');
			indented.add(++line);
			groups.add(++line);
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
	private static String advice(StatusCause cause, ClusterStatus status, Predicate<String> isFenced) {
		boolean isDown = cause.code().equals(Concern.NODE_DOWN.id());
		boolean isPending = status.judgements().stream()
				.anyMatch(j -> j.concern() == Concern.FENCING && j.name().equals(cause.about()));
		return isDown && isPending ? "" : isDown && isFenced.test(cause.about()) ? Messages.judged_fenced
				: cause.look() + cause.command().map(" "::concat).orElse("");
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
