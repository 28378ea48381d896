package org.clusterwright.ui.editor;

import java.util.Optional;
import java.util.function.Consumer;
import org.clusterwright.core.editing.session.ClusterSession;
import org.clusterwright.core.editing.session.TypedValues;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.findings.Place;
import org.clusterwright.status.live.DesignNode;
import org.clusterwright.ui.design.ActiveDesign;
import org.clusterwright.ui.design.LastWritten;
import org.clusterwright.ui.design.NativeDrafts;
import org.clusterwright.ui.design.SelectedRegion;
import org.clusterwright.ui.diagram.PicturePage;
import org.clusterwright.ui.editor.forms.DesignFormPage;
import org.clusterwright.ui.editor.forms.FormFollower;
import org.clusterwright.ui.editor.forms.FormHost;
import org.clusterwright.ui.editor.forms.FormWidgets;
import org.clusterwright.ui.editor.forms.RefusedValues;
import org.clusterwright.ui.editor.source.FormatHandler;
import org.clusterwright.ui.editor.source.SourcePage;
import org.clusterwright.ui.preview.GeneratedPane;
import org.clusterwright.ui.preview.PaneHost;
import org.clusterwright.ui.preview.UnappliedDrafts;
import org.clusterwright.ui.selection.SelectedNodes;
import org.eclipse.core.resources.IFile;
import org.eclipse.core.runtime.ILog;
import org.eclipse.core.runtime.IProgressMonitor;
import org.eclipse.core.runtime.ListenerList;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.jface.text.IDocument;
import org.eclipse.jface.text.ITextOperationTarget;
import org.eclipse.jface.text.Region;
import org.eclipse.swt.custom.CTabFolder;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Display;
import org.eclipse.ui.IEditorInput;
import org.eclipse.ui.IMemento;
import org.eclipse.ui.INavigationLocation;
import org.eclipse.ui.INavigationLocationProvider;
import org.eclipse.ui.IPersistableEditor;
import org.eclipse.ui.ISaveablePart2;
import org.eclipse.ui.IWorkbenchPage;
import org.eclipse.ui.PartInitException;
import org.eclipse.ui.contexts.IContextActivation;
import org.eclipse.ui.contexts.IContextService;
import org.eclipse.ui.forms.editor.FormEditor;
import org.eclipse.ui.forms.editor.IFormPage;
import org.eclipse.ui.forms.widgets.FormToolkit;
import org.eclipse.ui.ide.IGotoMarker;
import org.eclipse.ui.ide.ResourceUtil;
import org.eclipse.ui.views.contentoutline.IContentOutlinePage;

/** The editor of one design. Its pages all show the document of the source page; the list of them is {@link DesignEditorPages}. */
public final class DesignEditor extends FormEditor implements FormHost, PaneHost, ISaveablePart2, IPersistableEditor, INavigationLocationProvider {
	public static final String ID = "org.clusterwright.ui.designEditor";
	/** The context in which the keys of form pages work. */
	public static final String FORM_KEYS = "org.clusterwright.ui.designForm";

	private static final int LONGEST_TAB = 40;

	private final ListenerList<Consumer<ClusterSession>> sessionListeners = new ListenerList<>();
	private final NativeDrafts drafts = new NativeDrafts();
	private SourcePage source;
	private FormFollower forms;
	private IContextActivation formKeys;
	private boolean opened;
	/** Whether something is typed into forms that is not in the text. */
	private boolean typing;
	private boolean remembered;
	private BesideSplit beside;
	private SelectedRegion selectedRegion;
	private UnsavedWorkKeeper safekeeping;

	@Override
	protected FormToolkit createToolkit(Display display) {
		return new FormWidgets(display);
	}

	@Override
	protected Composite createPageContainer(Composite parent) {
		parent.addDisposeListener(e -> rememberLast());
		beside = new BesideSplit(this, super.createPageContainer(parent));
		return beside.pages();
	}

	@Override
	protected void addPages() {
		Optional<String> unopened = UnreadableFilePage.reason(getEditorInput());
		if (unopened.isPresent()) {
			addPage(UnreadableFilePage.page(getContainer(), unopened.get(), () -> UnreadableFilePage.openAgain(this)));
			showName();
			return;
		}
		try {
			source = DesignEditorPages.addTo(this);
		} catch (PartInitException e) {
			ILog.of(getClass()).log(e.getStatus());
			return;
		}
		showName();
		drafts.addListener(this::editorDirtyStateChanged);
		source.onMoved(this::follow);
		source.onForm(() -> formPage().map(DesignFormPage::selectedSymbol));
		source.onSession(s -> {
			s.addListener(drafts::follow);
			sessionListeners.forEach(l -> l.accept(s));
		});
		forms = new FormFollower(this, this::showFindings);
		forms.typed().addListener(this::typed);
		// The text, unless another page was used last.
		setActivePage(EditorMemory.PAGE.of(getEditorInput()).map(this::indexOf).filter(i -> i >= 0).orElseGet(() -> indexOf(SourcePage.ID)));
		EditorMemory.CARET.of(getEditorInput()).ifPresent(source::recallCaret);
		selectedRegion = new SelectedRegion(source.viewer(), source::document);
		// The cursor is seen only in a text that has the focus.
		SelectedNodes.publish(this, source.viewer().getTextWidget(), () -> session()
				.filter(any -> selectedRegion.isInText()).flatMap(ClusterSession::lastReadable)
				.flatMap(state -> DesignNode.nameAt(state, selectedRegion.caret())).stream().toList());
		// The text first: the files beside it come when it is on the screen.
		getContainer().getDisplay().asyncExec(() -> {
			if (!getContainer().isDisposed()) {
				beside.restore();
				safekeeping.restore();
			}
		});
		safekeeping = new UnsavedWorkKeeper(this, getContainer().getDisplay());
		opened = true;
	}

	private void typed() {
		boolean now = !forms.typed().present().isEmpty();
		if (now != typing) {
			typing = now;
			editorDirtyStateChanged();
		}
	}

	private void showName() {
		setPartName(EditorTabs.title(this));
		setTitleToolTip(getEditorInput().getToolTipText());
		// Whole names, with the rest of the tabs in the menu at the end where the editor is narrow.
		((CTabFolder) getContainer()).setMinimumCharacters(LONGEST_TAB);
	}

	@Override
	public FormFollower forms() {
		return forms;
	}

	/** The place of a page among the tabs; -1 where there is none of the id. */
	private int indexOf(String id) {
		for (int i = 0; i < pages.size(); i++) {
			if (pages.get(i) instanceof IFormPage page ? page.getId().equals(id) : id.equals(SourcePage.ID)) {
				return i;
			}
		}
		return -1;
	}

	private void showFindings() {
		EditorTabs.showFindings(this, (CTabFolder) getContainer(), pages);
		formPage().ifPresent(DesignFormPage::refresh);
	}

	@Override
	public Optional<DesignFormPage> formPage() {
		int index = getActivePage();
		return index >= 0 && index < pages.size() && pages.get(index) instanceof DesignFormPage page ? Optional.of(page) : Optional.empty();
	}

	@Override
	protected void pageChange(int index) {
		boolean diagram = pages.get(index) instanceof PicturePage;
		beside.pageShown(diagram, pages.get(index) instanceof DesignFormPage shown ? shown.getId() : null);
		super.pageChange(index);
		IContextService contexts = getSite().getService(IContextService.class);
		boolean form = formPage().isPresent();
		if (form && formKeys == null) {
			formKeys = contexts.activateContext(FORM_KEYS);
		} else if (!form && formKeys != null) {
			contexts.deactivateContext(formKeys);
			formKeys = null;
		}
		if (opened) {
			selectedRegion.leaveForm();
			formPage().ifPresent(DesignFormPage::refresh);
			if (getSite().getPage().getActivePart() == this) {
				formPage().ifPresent(DesignFormPage::setFocus);
			}
			if (!form && pages.get(index) == source) {
				selectedRegion.useText();
			}
			EditorMemory.PAGE.put(getEditorInput(), pages.get(index) instanceof IFormPage page ? page.getId() : SourcePage.ID);
		}
	}

	@Override
	public void restoreState(IMemento memento) {
		// What is remembered is kept with the file, for each time that it is opened.
	}

	/** The workbench calls this when it is left, and now and then before. */
	@Override
	public void saveState(IMemento memento) {
		remember();
	}

	private void remember() {
		if (!remembered && source != null && EditorMemory.keep(getEditorInput(), source)) {
			beside.remember();
		}
	}

	/** Part and widgets go in either order, and what goes first leaves the other empty: only the first may say what there was. */
	private void rememberLast() {
		remember();
		remembered = true;
	}

	@Override
	public void dispose() {
		rememberLast();
		if (safekeeping != null) {
			safekeeping.close();
		}
		if (forms != null) {
			forms.close();
		}
		super.dispose();
		drafts.close();
	}

	void showPage(int index) {
		if (index >= 0 && index < getPageCount() && index != getActivePage()) {
			setActivePage(index);
		}
	}

	@Override
	public INavigationLocation createEmptyNavigationLocation() {
		return source == null ? null : new DesignLocation(this, false);
	}

	@Override
	public INavigationLocation createNavigationLocation() {
		return document() == null ? null : new DesignLocation(this, true);
	}

	@Override
	public void makeRoom() {
		beside.suspend();
	}

	void nameTab(int index, String text) {
		setPageText(index, text);
	}

	@Override
	public void focusIsBeside(boolean beside) {
		if (beside) {
			deactivateSite(true, true);
		} else {
			activateSite();
		}
	}

	@Override
	public NativeDrafts drafts() {
		return drafts;
	}

	/** The page that holds the document; null for a file that is no text that can be shown. */
	public SourcePage source() {
		return source;
	}

	@Override
	public FormEditor part() {
		return this;
	}

	@Override
	public void setFocus() {
		if (beside == null || !beside.takesFocus()) {
			formPage().ifPresentOrElse(DesignFormPage::setFocus, super::setFocus);
		}
		file().ifPresent(ActiveDesign::remember);
	}

	@Override
	public String name() {
		return getEditorInput().getName();
	}

	@Override
	public Optional<IFile> file() {
		return Optional.ofNullable(ResourceUtil.getFile(getEditorInput()));
	}

	@Override
	public IDocument document() {
		return source == null ? null : source.document();
	}

	@Override
	public boolean isTextDirty() {
		return source != null && source.isDirty();
	}

	@Override
	public void undo() {
		source.viewer().doOperation(ITextOperationTarget.UNDO);
	}

	@Override
	public void redo() {
		source.viewer().doOperation(ITextOperationTarget.REDO);
	}

	@Override
	public void complain(String why) {
		source.complain(why);
	}

	@Override
	public void selectText(Place place) {
		source.reveal(place);
	}

	@Override
	public void select(EObject element, Place place) {
		if (getSelectedPage() == source) {
			source.reveal(place);
		} else {
			navigation().select(element);
			selectedRegion.set(new Region(place.offset(), place.length()));
		}
	}

	@Override
	public void showForm(Place place) {
		beside.setWide(false);
		navigation().showForm(place);
	}

	@Override
	public Optional<ClusterSession> session() {
		return source == null ? Optional.empty() : source.session();
	}

	@Override
	public void addSessionListener(Consumer<ClusterSession> listener) {
		sessionListeners.add(listener);
		session().ifPresent(listener);
	}

	@Override
	public void removeSessionListener(Consumer<ClusterSession> listener) {
		sessionListeners.remove(listener);
	}

	@Override
	public Optional<SelectedRegion> selectedRegion() {
		return Optional.ofNullable(selectedRegion);
	}

	@Override
	public void toggleBeside() {
		beside.toggle();
	}

	@Override
	public boolean isBesideOpen() {
		return beside != null && beside.isShown();
	}

	private FormNavigation navigation() {
		return new FormNavigation(this, pages);
	}

	@Override
	public void addNode() {
		navigation().addNode();
	}

	@Override
	public void showField(TypedValues.Spot spot) {
		navigation().showField(spot);
	}

	@Override
	public void showProblem(Finding problem) {
		beside.setWide(false);
		getSite().getPage().activate(this);
		if (!getSite().getPage().isEditorAreaVisible() || !navigation().show(problem)) {
			reveal(problem.place());
		}
	}

	@Override
	public void reveal(Place place) {
		if (source == null) {
			return;
		}
		IWorkbenchPage page = getSite().getPage();
		if (!page.isEditorAreaVisible()) {
			page.setEditorAreaVisible(true);
			page.activate(this);
		}
		page.getNavigationHistory().markLocation(this);
		beside.setWide(false);
		setActiveEditor(source);
		source.reveal(place);
		source.setFocus();
	}

	/** What was typed into generated files and forms and is not in the design counts too: closing would lose it. */
	@Override
	public boolean isDirty() {
		return super.isDirty() || !drafts.isEmpty() || forms != null && !forms.typed().present().isEmpty();
	}

	@Override
	public int promptToSaveOnClose() {
		commitTyping();
		if (!new RefusedValues(this).settle() || !new UnappliedDrafts(this).settle()) {
			return CANCEL;
		}
		// With the drafts in it the design is to be saved, which the platform asks; without them nothing may be left to do.
		return isDirty() ? DEFAULT : NO;
	}

	@Override
	public void doSave(IProgressMonitor monitor) {
		commitTyping();
		new UnappliedDrafts(this).applyAll();
		if (source != null && source.isDirty()) {
			FormatHandler.beforeSave(source);
			source.doSave(monitor);
		}
		if (forms != null && !monitor.isCanceled()) {
			new RefusedValues(this).say();
		}
	}

	@Override
	public void doSaveAs() {
		commitTyping();
		remember();
		source.doSaveAs();
	}

	/** The text is another file's now. */
	private void follow(IEditorInput input) {
		IEditorInput before = getEditorInput();
		if (input.equals(before)) {
			return;
		}
		EditorMemory.copy(before, input);
		IFile from = ResourceUtil.getFile(before);
		IFile to = ResourceUtil.getFile(input);
		if (from != null && to != null && from.getProject().isAccessible()) {
			LastWritten.copy(from, to);
		}
		setInputWithNotify(input);
		showName();
	}

	@Override
	public void commitTyping() {
		pages.stream().filter(DesignFormPage.class::isInstance).forEach(p -> ((DesignFormPage) p).commitTyping());
		session().ifPresent(ClusterSession::finishEdits);
	}

	@Override
	public boolean isSaveAsAllowed() {
		return source != null;
	}

	@Override
	public <T> T getAdapter(Class<T> type) {
		if (source != null && (type == SourcePage.class || type == IContentOutlinePage.class)) {
			return source.getAdapter(type);
		}
		if (source != null && type == IGotoMarker.class) {
			return type.cast((IGotoMarker) marker -> navigation().problemOf(marker).ifPresentOrElse(this::showProblem, () -> {
				beside.setWide(false);
				setActiveEditor(source);
				source.getAdapter(IGotoMarker.class).gotoMarker(marker);
			}));
		}
		if (type == GeneratedPane.class) {
			return beside == null ? null : type.cast(beside.pane());
		}
		return super.getAdapter(type);
	}
}
