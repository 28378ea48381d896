package org.clusterwright.ui.editor.source;

import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.clusterwright.core.editing.session.ClusterSession;
import org.clusterwright.core.editing.session.ClusterSnapshot;
import org.clusterwright.core.editing.session.DocumentEdit;
import org.clusterwright.dsl.ide.JumpTarget;
import org.clusterwright.dsl.ide.Outline;
import org.clusterwright.dsl.ide.Outline.Item;
import org.clusterwright.dsl.ide.Symbol;
import org.clusterwright.model.findings.Place;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.ui.Colours;
import org.clusterwright.ui.DesignServices;
import org.clusterwright.ui.Messages;
import org.clusterwright.ui.design.LastWritten;
import org.clusterwright.ui.help.DesignContexts;
import org.clusterwright.ui.problems.LiveMarkers;
import org.eclipse.core.resources.IFile;
import org.eclipse.core.resources.IResource;
import org.eclipse.core.runtime.CoreException;
import org.eclipse.core.runtime.IProgressMonitor;
import org.eclipse.jface.action.IMenuManager;
import org.eclipse.jface.action.IStatusLineManager;
import org.eclipse.jface.dialogs.ErrorDialog;
import org.eclipse.jface.dialogs.MessageDialog;
import org.eclipse.jface.preference.IPreferenceStore;
import org.eclipse.jface.preference.PreferenceStore;
import org.eclipse.jface.resource.JFaceResources;
import org.eclipse.jface.resource.LocalResourceManager;
import org.eclipse.jface.text.DocumentEvent;
import org.eclipse.jface.text.IDocument;
import org.eclipse.jface.text.IDocumentListener;
import org.eclipse.jface.text.hyperlink.IHyperlinkDetector;
import org.eclipse.jface.text.source.DefaultCharacterPairMatcher;
import org.eclipse.jface.text.source.ISourceViewer;
import org.eclipse.jface.text.source.IVerticalRuler;
import org.eclipse.jface.text.source.SourceViewer;
import org.eclipse.jface.text.source.projection.ProjectionSupport;
import org.eclipse.jface.text.source.projection.ProjectionViewer;
import org.eclipse.jface.util.IPropertyChangeListener;
import org.eclipse.jface.viewers.ISelection;
import org.eclipse.jface.viewers.IStructuredSelection;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.custom.StyledText;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Shell;
import org.eclipse.text.undo.DocumentUndoManagerRegistry;
import org.eclipse.text.undo.IDocumentUndoManager;
import org.eclipse.ui.IEditorInput;
import org.eclipse.ui.IEditorPart;
import org.eclipse.ui.PlatformUI;
import org.eclipse.ui.editors.text.EditorsUI;
import org.eclipse.ui.editors.text.TextEditor;
import org.eclipse.ui.ide.ResourceUtil;
import org.eclipse.ui.part.MultiPageEditorPart;
import org.eclipse.ui.part.MultiPageEditorSite;
import org.eclipse.ui.texteditor.ChainedPreferenceStore;
import org.eclipse.ui.texteditor.SourceViewerDecorationSupport;
import org.eclipse.ui.views.contentoutline.IContentOutlinePage;

/** The design as text. Owns the session of its document; everything else that shows the design listens to that. */
public final class SourcePage extends TextEditor {
	public static final String ID = "org.clusterwright.ui.source";
	/** The context in which this page's keys work. */
	public static final String KEYS = "org.clusterwright.ui.designText";
	private static final String BRACKETS = "org.clusterwright.ui.brackets";
	private static final String BRACKETS_COLOUR = "org.clusterwright.ui.brackets.colour";

	private final LocalResourceManager images = new LocalResourceManager(JFaceResources.getResources());
	private final IPropertyChangeListener recolour = event -> {
		if (Colours.isOurs(event.getProperty()) && getSourceViewer() != null) {
			getSourceViewer().invalidateTextPresentation();
		}
	};
	private final IHyperlinkDetector links = new DefinitionLinks(this);
	private Consumer<ClusterSession> opened = s -> {
	};
	private Supplier<Optional<Function<ClusterSnapshot, Optional<Symbol>>>> onForm = Optional::empty;
	private ClusterSession session;
	/** The design is compared with other files then. Called in any thread. */
	private final Runnable written = () -> PlatformUI.getWorkbench().getDisplay().asyncExec(() -> session().ifPresent(ClusterSession::refresh));
	/** For hovers, which run in the background. */
	private volatile ClusterSnapshot latest;
	private LiveProblems problems;
	private Optional<LiveMarkers> markers = Optional.empty();
	private SemanticColours colours;
	private FoldingStructure folding;
	private OccurrenceMarks occurrences;
	private ProjectionSupport projection;
	private DesignOutlinePage outline;
	private Optional<String> recalledFolds = Optional.empty();
	private boolean recalledWrap;
	/** While the platform asks what shall become of a file that was changed or deleted. */
	private boolean answering;
	private String saved = "";
	private Consumer<IEditorInput> moved = input -> {
	};

	public SourcePage() {
		IPreferenceStore preferences = new ChainedPreferenceStore(new IPreferenceStore[] { bracketPreferences(), EditorsUI.getPreferenceStore() });
		setPreferenceStore(preferences);
		setSourceViewerConfiguration(new SourceConfiguration(preferences, () -> latest, images, links, this::session, offset -> selectAndReveal(offset, 0)));
	}

	private static PreferenceStore bracketPreferences() {
		PreferenceStore store = new PreferenceStore();
		store.setDefault(BRACKETS, true);
		store.setDefault(BRACKETS_COLOUR, "128,128,128");
		return store;
	}

	@Override
	protected void initializeKeyBindingScopes() {
		setKeyBindingScopes(new String[] { KEYS });
	}

	@Override
	protected void configureSourceViewerDecorationSupport(SourceViewerDecorationSupport support) {
		super.configureSourceViewerDecorationSupport(support);
		support.setCharacterPairMatcher(new DefaultCharacterPairMatcher(new char[] { '{', '}', '(', ')' }, DesignPartitions.PARTITIONING));
		support.setMatchingCharacterPainterPreferenceKeys(BRACKETS, BRACKETS_COLOUR);
	}

	@Override
	protected ISourceViewer createSourceViewer(Composite parent, IVerticalRuler ruler, int styles) {
		fAnnotationAccess = getAnnotationAccess();
		fOverviewRuler = createOverviewRuler(getSharedColors());
		ProjectionViewer viewer = new ProjectionViewer(parent, ruler, fOverviewRuler, isOverviewRulerVisible(), styles);
		getSourceViewerDecorationSupport(viewer);
		return viewer;
	}

	@Override
	public void createPartControl(Composite parent) {
		super.createPartControl(parent);
		getSourceViewer().getTextWidget().setData("org.clusterwright.id", "source.text");
		PlatformUI.getWorkbench().getHelpSystem().setHelp(getSourceViewer().getTextWidget(), DesignContexts.SOURCE);
		Colours.registry().addListener(recolour);
		projection = new ProjectionSupport(viewer(), getAnnotationAccess(), getSharedColors());
		projection.addSummarizableAnnotationType(LiveProblems.type(Severity.ERROR));
		projection.addSummarizableAnnotationType(LiveProblems.type(Severity.WARNING));
		projection.install();
		viewer().doOperation(ProjectionViewer.TOGGLE);
		SourceMenu.leaveOutIdeMenus(getSourceViewer().getTextWidget().getMenu());
		connect();
		addPropertyListener((source, property) -> {
			if (property == PROP_DIRTY) {
				noteSaved();
			}
		});
		if (recalledWrap) {
			setWordWrap(true);
		}
	}

	@Override
	protected void editorContextMenuAboutToShow(IMenuManager menu) {
		super.editorContextMenuAboutToShow(menu);
		SourceMenu.leaveOutDoubles(menu, this);
	}

	@Override
	protected void doSetInput(IEditorInput input) throws CoreException {
		recalledFolds = folding == null ? recalledFolds : folded();
		// Before there is another text: what knows the places of this one must not colour that.
		disconnect();
		super.doSetInput(input);
		moved.accept(input);
		if (getSourceViewer() != null) {
			connect();
		}
	}

	/** Takes in a change of the file now, as the editor does when it is activated. */
	public void catchUpWithFile() {
		if (getDocumentProvider() != null && !getDocumentProvider().isDeleted(getEditorInput())) {
			sanityCheckState(getEditorInput());
		}
	}

	@Override
	protected void handleEditorInputChanged() {
		answering = true;
		try {
			if (getDocumentProvider() == null || getDocumentProvider().isDeleted(getEditorInput())) {
				super.handleEditorInputChanged();
			} else {
				settle(false, getProgressMonitor());
			}
		} finally {
			answering = false;
		}
	}

	@Override
	protected void handleExceptionOnSave(CoreException exception, IProgressMonitor monitor) {
		if (getDocumentProvider() instanceof DesignDocuments documents && documents.isNotSynchronizedException(getEditorInput(), exception)) {
			settle(true, monitor);
		} else {
			super.handleExceptionOnSave(exception, monitor);
		}
	}

	@Override
	protected void performSaveAs(IProgressMonitor monitor) {
		SaveAs.run(this, IProgressMonitor.nullSafe(monitor)).ifPresent(this::setInput);
	}

	/** Another program has changed the file. */
	private void settle(boolean saving, IProgressMonitor monitor) {
		DesignDocuments documents = (DesignDocuments) getDocumentProvider();
		Optional<String> theirs = documents.onDisk(getEditorInput());
		Shell shell = getSite().getShell();
		if (theirs.isEmpty()) {
			MessageDialog.openError(shell, Messages.outside_title, NLS.bind(Messages.outside_unreadable, getEditorInput().getName()));
			monitor.setCanceled(saving);
			return;
		}
		switch (new OutsideChange(getEditorInput().getName(), saved, document().get(), theirs.get()).ask(shell, saving)) {
			case OutsideChange.Answer.Take take -> {
				// What was to be saved is another text now, which nobody has seen.
				monitor.setCanceled(saving);
				take(take.text(), documents);
			}
			case OutsideChange.Answer.Overwrite overwrite -> performSave(true, monitor);
			case OutsideChange.Answer.Later later -> monitor.setCanceled(saving);
		}
	}

	/** Reads the file anew and then shows a text, which undo takes back in one step. */
	private void take(String text, DesignDocuments documents) {
		IDocument document = document();
		IDocumentUndoManager history = DocumentUndoManagerRegistry.getDocumentUndoManager(document);
		history.beginCompoundChange();
		try {
			IFile file = ResourceUtil.getFile(getEditorInput());
			if (file != null) {
				// Else the file would be read later, in the background.
				file.refreshLocal(IResource.DEPTH_ZERO, null);
			}
			// Reading the file then changes nothing, where it would replace the whole text.
			documents.onDisk(getEditorInput()).ifPresent(t -> DocumentEdit.show(document, t));
			documents.synchronize(getEditorInput());
			DocumentEdit.show(document, text);
		} catch (CoreException e) {
			ErrorDialog.openError(getSite().getShell(), Messages.outside_title, null, e.getStatus());
		} finally {
			history.endCompoundChange();
		}
	}

	/** What the file said when it was last read or written. */
	public String saved() {
		return saved;
	}

	private void noteSaved() {
		IDocument document = document();
		if (document != null && !isDirty()) {
			saved = document.get();
		}
	}

	/** The editor that this is a page of is what closes. Where the file is gone it stays with what is not saved, until the user has been asked. */
	@Override
	public void close(boolean save) {
		MultiPageEditorPart editor = ((MultiPageEditorSite) getSite()).getMultiPageEditor();
		if (save || answering || !editor.isDirty()) {
			enableSanityChecking(false);
			getSite().getShell().getDisplay().asyncExec(() -> editor.getSite().getPage().closeEditor(editor, save));
		}
	}

	/** Is told when the page has another file: the design was saved as one, or the file was renamed or moved. */
	public void onMoved(Consumer<IEditorInput> listener) {
		moved = listener;
	}

	/** Binds the page to the document it has now; after "Save as" that is another one. */
	private void connect() {
		disconnect();
		IDocument document = document();
		if (document == null) {
			return;
		}
		noteSaved();
		new DesignPartitions().setup(document);
		IFile file = ResourceUtil.getFile(getEditorInput());
		session = DesignServices.open(document, () -> Optional.ofNullable(file).flatMap(LastWritten::latest), getSourceViewer().getTextWidget().getDisplay());
		session.addListener(s -> latest = s);
		LastWritten.addListener(written);
		problems = new LiveProblems(getSourceViewer().getAnnotationModel(), document, session);
		markers = Optional.ofNullable(file).map(f -> new LiveMarkers(f, session));
		colours = new SemanticColours((SourceViewer) getSourceViewer(), session);
		folding = new FoldingStructure(viewer(), session, recalledFolds);
		recalledFolds = Optional.empty();
		occurrences = new OccurrenceMarks(viewer(), session, ToggleOccurrencesHandler.isOn());
		if (outline != null) {
			outline.show(session);
		}
		opened.accept(session);
	}

	private void disconnect() {
		if (session != null) {
			occurrences.close();
			folding.close();
			colours.close();
			problems.close();
			markers.ifPresent(LiveMarkers::close);
			LastWritten.removeListener(written);
			session.close();
			session = null;
			latest = null;
		}
	}

	/** Is told each session that this page begins, the present one included. */
	public void onSession(Consumer<ClusterSession> listener) {
		opened = listener;
		if (session != null) {
			listener.accept(session);
		}
	}

	/** What is known of the text; absent before the page is shown. */
	public Optional<ClusterSession> session() {
		return Optional.ofNullable(session);
	}

	public IDocument document() {
		return getDocumentProvider() == null ? null : getDocumentProvider().getDocument(getEditorInput());
	}

	public ProjectionViewer viewer() {
		return (ProjectionViewer) getSourceViewer();
	}

	/** The blocks that are folded now, for {@link #recallFolded}; absent when all are open. */
	public Optional<String> folded() {
		return folding == null ? Optional.empty() : folding.folded();
	}

	/** Before the page is made: what was folded when the file was last open. */
	public void recallFolded(String folded) {
		recalledFolds = Optional.of(folded);
	}

	/** Before the page is made: whether long lines are wrapped. */
	public void recallWrap(boolean on) {
		recalledWrap = on;
	}

	/** Selects what was selected when the file was last open, where the text is still so long. */
	public void recallCaret(String selection) {
		if (selection.matches("\\d{1,9} \\d{1,9}")) {
			String[] words = selection.split(" ");
			int offset = Integer.parseInt(words[0]);
			int length = Integer.parseInt(words[1]);
			if (offset + length <= document().getLength()) {
				selectAndReveal(offset, length);
			}
		}
	}

	void markOccurrences(boolean on) {
		if (occurrences != null) {
			occurrences.turn(on);
		}
	}

	/** What is selected on the form page in front, where one is. */
	public void onForm(Supplier<Optional<Function<ClusterSnapshot, Optional<Symbol>>>> selected) {
		onForm = selected;
	}

	/** What a selection means: a statement of the outline, the element of a form page, or the word at the caret. */
	public Function<ClusterSnapshot, Optional<Symbol>> symbolAt(ISelection selection) {
		if (selection instanceof IStructuredSelection chosen && chosen.getFirstElement() instanceof Item item) {
			return state -> Outline.find(state.design(), item.path()).flatMap(i -> Symbol.ofStatement(state.design(), i.offset()));
		}
		int caret = caret();
		return onForm.get().orElse(state -> Symbol.at(state.design(), caret));
	}

	/** Where the element of a form page is defined, or what the caret is at. */
	Function<ClusterSnapshot, Optional<Place>> definition() {
		int caret = caret();
		return onForm.get().<Function<ClusterSnapshot, Optional<Place>>> map(selected -> state -> selected.apply(state).map(Symbol::definition))
				.orElse(state -> JumpTarget.from(state.design(), caret));
	}

	/** The history must name the whole editor: it cannot return to a nested one. */
	@Override
	protected void markInNavigationHistory() {
		IEditorPart editor = ((MultiPageEditorSite) getSite()).getMultiPageEditor();
		if (getSite().getPage().getActiveEditor() == editor) {
			getSite().getPage().getNavigationHistory().markLocation(editor);
		}
	}

	/** Goes to a place so that the user can go back. */
	public void go(Place place) {
		markInNavigationHistory();
		reveal(place);
	}

	/** Says in the status line why something asked for cannot be done, until the text is another. */
	public void complain(String why) {
		IStatusLineManager status = getEditorSite().getActionBars().getStatusLineManager();
		status.setErrorMessage(why);
		getSite().getShell().getDisplay().beep();
		IDocument document = document();
		if (document != null) {
			document.addDocumentListener(new IDocumentListener() {
				@Override
				public void documentAboutToBeChanged(DocumentEvent event) {
					document.removeDocumentListener(this);
					status.setErrorMessage(null);
				}

				@Override
				public void documentChanged(DocumentEvent event) {
					// it is over
				}
			});
		}
	}

	/** What leads from a name to its definition. */
	public IHyperlinkDetector links() {
		return links;
	}

	public int caret() {
		return viewer().widgetOffset2ModelOffset(viewer().getTextWidget().getCaretOffset());
	}

	/** Selects a place of the text and shows it. */
	public void reveal(Place place) {
		selectAndReveal(place.offset(), place.length());
		// The platform scrolls to the end of a long statement, which hides the keywords of every line.
		StyledText text = viewer().getTextWidget();
		int start = text.getHorizontalPixel() + text.getLocationAtOffset(text.getSelection().x).x;
		if (start < text.getClientArea().width * 2 / 3) {
			text.setHorizontalPixel(0);
		}
	}

	@Override
	public <T> T getAdapter(Class<T> type) {
		if (type == SourcePage.class) {
			return type.cast(this);
		}
		if (type == IContentOutlinePage.class) {
			if (outline == null || outline.isDisposed()) {
				outline = new DesignOutlinePage(this);
			}
			return type.cast(outline);
		}
		T folded = projection == null || getSourceViewer() == null ? null : projection.getAdapter(getSourceViewer(), type);
		return folded == null ? super.getAdapter(type) : folded;
	}

	@Override
	public void dispose() {
		Colours.registry().removeListener(recolour);
		disconnect();
		if (projection != null) {
			projection.dispose();
		}
		super.dispose();
		images.dispose();
	}
}
