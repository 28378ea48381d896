package org.clusterwright.ui.design;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.clusterwright.core.editing.session.ClusterSnapshot;
import org.clusterwright.core.output.plan.FileRef;
import org.clusterwright.core.output.plan.NodeTree;
import org.eclipse.core.runtime.ListenerList;
import org.eclipse.jface.text.DocumentEvent;
import org.eclipse.jface.text.IDocument;
import org.eclipse.jface.text.IDocumentListener;

/**
 * What was typed into the generated files of one design and is not in it yet. Each file has one document for all panes that show it, with a history of its own; so a draft survives the choice of
 * another file and the closing of the pane. The editor counts as changed while there is any.
 */
public final class NativeDrafts implements AutoCloseable {
	private static final Comparator<FileRef> ORDER = Comparator.comparing(FileRef::node).thenComparing(FileRef::path);

	/** {@code base} is the generated text that was edited, {@code text} what it became. */
	public record Draft(String base, String text) {
		public Draft {
			Objects.requireNonNull(base);
			Objects.requireNonNull(text);
		}
	}

	private final Map<FileRef, NativeDocument> documents = new HashMap<>();
	private final Map<FileRef, Draft> drafts = new HashMap<>();
	/** The last draft of a file that was thrown away, until the editor is closed. */
	private final Map<FileRef, Draft> discarded = new HashMap<>();
	/** The names of the nodes in their order. */
	private List<String> nodes = List.of();
	private final ListenerList<Runnable> listeners = new ListenerList<>();
	private final ListenerList<Runnable> textListeners = new ListenerList<>();

	/** The document of a file, which says the draft, if there is one, and else what the design makes. */
	public IDocument document(FileRef file, String generated) {
		NativeDocument document = documents.computeIfAbsent(file, f -> watched(f, generated));
		document.generated(generated);
		if (of(file).filter(d -> d.text().equals(generated)).isPresent()) {
			// The design has come to say the same.
			change(() -> drafts.remove(file));
		}
		document.show(of(file).map(Draft::text).orElse(generated));
		return document.text();
	}

	private NativeDocument watched(FileRef file, String generated) {
		NativeDocument document = new NativeDocument(generated);
		document.text().addDocumentListener(new IDocumentListener() {
			@Override
			public void documentAboutToBeChanged(DocumentEvent event) {
				// Only the result matters.
			}

			@Override
			public void documentChanged(DocumentEvent event) {
				if (!document.isShowing()) {
					typed(file, document);
				}
			}
		});
		return document;
	}

	private void typed(FileRef file, NativeDocument document) {
		String text = document.text().get();
		change(() -> {
			if (text.equals(document.generated())) {
				drafts.remove(file);
			} else {
				drafts.put(file, new Draft(of(file).map(Draft::base).orElse(document.generated()), text));
			}
		});
		textListeners.forEach(Runnable::run);
	}

	public Optional<Draft> of(FileRef file) {
		return Optional.ofNullable(drafts.get(file));
	}

	public boolean isEmpty() {
		return drafts.isEmpty();
	}

	/** The files that have drafts, by node and path. */
	public List<FileRef> files() {
		return drafts.keySet().stream().sorted(ORDER).toList();
	}

	/** Gives a file the draft that it had before. */
	public void put(FileRef file, Draft draft) {
		change(() -> drafts.put(file, draft));
		NativeDocument document = documents.get(file);
		if (document != null) {
			document.show(draft.text());
		}
		textListeners.forEach(Runnable::run);
	}

	/** Drafts stay with their node when it gets another name, whoever gives it. To be told of each state of the design before its files are shown. */
	public void follow(ClusterSnapshot snapshot) {
		snapshot.plan().ifPresent(p -> {
			List<String> before = nodes;
			nodes = p.trees().stream().map(NodeTree::name).toList();
			for (int i = 0; before.size() == nodes.size() && i < nodes.size(); i++) {
				if (!nodes.contains(before.get(i)) && !before.contains(nodes.get(i))) {
					renamed(before.get(i), nodes.get(i));
				}
			}
		});
	}

	private void renamed(String before, String now) {
		List<FileRef> moved = files().stream().filter(f -> f.node().equals(before)).toList();
		change(() -> moved.forEach(f -> drafts.put(new FileRef(now, f.path()), drafts.remove(f))));
		if (!moved.isEmpty()) {
			textListeners.forEach(Runnable::run);
		}
	}

	/** The draft is in the design now. */
	public void applied(FileRef file) {
		change(() -> drafts.remove(file));
		NativeDocument document = documents.get(file);
		if (document != null) {
			document.forget();
		}
	}

	/** Shows the file again as the design makes it; {@link #restore} brings the draft back. */
	public void discard(FileRef file) {
		Draft draft = drafts.get(file);
		if (draft != null) {
			discarded.put(file, draft);
			change(() -> drafts.remove(file));
			NativeDocument document = documents.get(file);
			if (document != null) {
				document.show(document.generated());
			}
			textListeners.forEach(Runnable::run);
		}
	}

	public void discardAll() {
		files().forEach(this::discard);
	}

	public boolean canRestore(FileRef file) {
		return discarded.containsKey(file) && !drafts.containsKey(file);
	}

	public void restore(FileRef file) {
		if (canRestore(file)) {
			put(file, discarded.remove(file));
		}
	}

	private void change(Runnable change) {
		Set<FileRef> before = Set.copyOf(drafts.keySet());
		change.run();
		if (!before.equals(drafts.keySet())) {
			listeners.forEach(Runnable::run);
		}
	}

	/** Is told when there are drafts of other files than before, not at each key. */
	public void addListener(Runnable listener) {
		listeners.add(listener);
	}

	public void removeListener(Runnable listener) {
		listeners.remove(listener);
	}

	/** Is told at each change of a draft's text. */
	public void addTextListener(Runnable listener) {
		textListeners.add(listener);
	}

	@Override
	public void close() {
		documents.values().forEach(NativeDocument::close);
		documents.clear();
	}
}
