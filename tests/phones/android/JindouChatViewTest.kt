// Runs the host in an activity. Robolectric's WebView loads no page, so the test plays that part.
package jindou

import android.Manifest.permission.RECORD_AUDIO
import android.app.Activity
import android.content.ClipData
import android.content.Intent
import android.content.pm.ProviderInfo
import android.graphics.Insets
import android.net.Uri
import android.os.Looper
import android.view.View
import android.view.ViewRootImpl
import android.view.WindowInsets
import android.webkit.*
import java.time.Duration
import org.json.JSONObject
import org.json.JSONTokener
import org.junit.Assert.*
import org.junit.Before
import org.junit.Test
import org.junit.runner.RunWith
import org.robolectric.Robolectric
import org.robolectric.RobolectricTestRunner
import org.robolectric.Shadows.shadowOf
import org.robolectric.annotation.Config
import org.robolectric.annotation.Implementation
import org.robolectric.annotation.Implements
import org.robolectric.shadows.ShadowWebView

private const val ORIGIN = "https://chat.example"
private const val PAGE = "$ORIGIN/Chat/embed"

@Implements(WebView::class)
class RecordingWebView : ShadowWebView() {
  val scripts = mutableListOf<String>()

  @Implementation
  override fun evaluateJavascript(script: String, callback: ValueCallback<String>?) { scripts += script }
}

private class Request(val address: String, val isMain: Boolean = true) : WebResourceRequest {
  override fun getUrl(): Uri = Uri.parse(address)
  override fun isForMainFrame() = isMain
  override fun isRedirect() = false
  override fun hasGesture() = false
  override fun getMethod() = "GET"
  override fun getRequestHeaders() = emptyMap<String, String>()
}

private class Capture(val from: String, val resource: String = RESOURCE_AUDIO_CAPTURE) : PermissionRequest() {
  var granted: Boolean? = null
  override fun getOrigin(): Uri = Uri.parse("$from/")
  override fun getResources() = arrayOf(resource)
  override fun grant(resources: Array<String>) { granted = true }
  override fun deny() { granted = false }
}

private object SeveralFiles : WebChromeClient.FileChooserParams() {
  override fun getMode() = MODE_OPEN_MULTIPLE
  override fun getAcceptTypes() = arrayOf("")
  override fun isCaptureEnabled() = false
  override fun getTitle() = null
  override fun getFilenameHint() = null
  override fun createIntent() = Intent(Intent.ACTION_GET_CONTENT)
}

@RunWith(RobolectricTestRunner::class)
@Config(sdk = [26, 37], shadows = [RecordingWebView::class])
class JindouChatViewTest {
  private val controller = Robolectric.buildActivity(Activity::class.java).setup()
  private val activity = controller.get()
  private val answers = mutableListOf<(String?) -> Unit>()
  private val errors = mutableListOf<String>()
  private lateinit var chat: JindouChatView
  private val web get() = chat.getChildAt(0) as WebView
  private val shadow get() = shadowOf(web) as RecordingWebView
  private val offersRetry get() = chat.childCount == 1 && chat.retryButton.visibility == View.VISIBLE

  @Before
  fun mount() {
    chat = JindouChatView(activity, "HTTPS://Chat.Example:443/Chat/", "ann") { _, answer -> answers += answer }
    chat.onError = { code, _ -> errors += code }
    activity.setContentView(chat)
    showWindow(true)
  }

  /** On a phone, the window manager does this. */
  private fun showWindow(visible: Boolean) {
    // At newer API levels, this hidden method also takes a sequence number.
    val dispatch = ViewRootImpl::class.java.methods.single { it.name == "dispatchAppVisibility" }
    dispatch.invoke(activity.window.decorView.parent, *arrayOf<Any>(visible, 0).copyOf(dispatch.parameterCount))
    pass(1)
  }

  private fun pass(seconds: Long = 0) = shadowOf(Looper.getMainLooper()).idleFor(Duration.ofSeconds(seconds))

  private fun post(text: String?) {
    val bridge = shadow.getJavascriptInterface("JindouHost")
    bridge.javaClass.methods.single { it.name == "postMessage" && it.isAnnotationPresent(JavascriptInterface::class.java) }
      .invoke(bridge, text)
    pass()
  }

  /** Returns the new messages, each as its type and the values of its other fields. */
  private fun sent(): List<String> {
    pass()
    val form = Regex("""if \(location.origin === (".*?")\) window.jindou\?.receive\((".*")\)""")
    return shadow.scripts.map { script ->
      val (origin, text) = form.matchEntire(script)!!.groupValues.drop(1).map { JSONTokener(it).nextValue() as String }
      assertEquals(ORIGIN, origin)
      val message = JSONObject(text)
      (listOf(message.remove("type")) + message.keys().asSequence().map(message::get)).joinToString(" ")
    }.also { shadow.scripts.clear() }
  }

  private fun ready() = post("{type: ready}").let { sent() }
  private fun openTeam() = post("{type: opened, channel_id: team, channel_type: 2, canGoBack: true}")
  private fun askForToken() = post("{type: token, id: 1, uid: ann}")
  private fun endProcess() = assertTrue(shadow.webViewClient.onRenderProcessGone(web, null))

  @Test
  fun `logs in, registers the push and takes new options`() {
    chat.push = mapOf("token" to "t")
    assertEquals(PAGE, shadow.lastLoadedUrl)
    assertEquals(listOf("active true", "start ann true", """push {"token":"t"}"""), ready())
    askForToken()
    Thread { answers.single()("a\"b\\") }.apply { start() }.join()
    chat.options = mapOf("theme" to "dark")
    assertEquals(listOf("start dark ann true", "token 1 a\"b\\"), sent().filter { "push" !in it })
    pass(60)
    assertEquals(emptyList<String>(), errors)
  }

  @Test
  fun `gives no token to another page, and loads no other address`() {
    ready()
    askForToken()
    ready()
    answers.removeAt(0)("late")
    listOf(null, "{", "[]", "{type: future}", "{type: token, id: 2, uid: ben}").forEach(::post)
    for (other in listOf("$ORIGIN.other.example/", "$ORIGIN:8443/", "$ORIGIN@other.example/", "http://chat.example/")) {
      assertTrue(shadow.webViewClient.shouldOverrideUrlLoading(web, Request(other)))
      web.loadUrl(other)
      askForToken()
    }
    assertEquals(0, sent().size + answers.size)
  }

  @Test
  fun `is active only while the user can see it`() {
    ready()
    controller.pause().resume()
    for (on in listOf(false, true)) chat.active = on
    for (x in listOf(View.GONE, View.VISIBLE)) chat.visibility = x
    for (on in listOf(false, true)) showWindow(on)
    assertEquals(List(8) { "active ${it % 2 == 1}" }, sent())
  }

  @Test
  fun `survives the end of the renderer, and opens the same chat`() {
    ready()
    openTeam()
    val first = shadow
    controller.pause()
    endProcess()
    assertEquals(1, chat.childCount)
    controller.resume()
    repeat(3) {
      assertEquals("open team 2", ready().last())
      endProcess()
    }
    assertTrue(first.wasDestroyCalled() && offersRetry)
  }

  @Test
  fun `offers a retry after status 502, a network error and a page that does not start`() {
    val response = WebResourceResponse("text/html", "utf-8", 502, "Bad Gateway", null, null)
    for (isMain in listOf(false, true)) {
      shadow.webViewClient.onReceivedHttpError(web, Request(PAGE, isMain), response)
      assertEquals(isMain, offersRetry)
    }
    chat.retryButton.performClick()
    shadow.webViewClient.onReceivedError(web, Request(PAGE), object : WebResourceError() {
      override fun getErrorCode() = WebViewClient.ERROR_CONNECT
      override fun getDescription() = "no network"
    })
    assertTrue(offersRetry)
    controller.pause().resume().pause()
    pass(60)
    controller.resume()
    assertFalse(offersRetry)
    pass(30)
    assertEquals(true to List(3) { "load_failed" }, offersRetry to errors)
  }

  @Test
  fun `takes the back button only while a view is open`() {
    ready()
    openTeam()
    assertTrue(chat.back())
    post("{type: opened, canGoBack: false}")
    assertEquals(false to listOf("back"), chat.back() to sent())
  }

  @Test
  fun `opens a notification once, and leaves other ones alone`() {
    fun tap() = Intent().putExtra("uid", "ann").putExtra("channel_id", "ben").putExtra("channel_type", "1")
      .putExtra("message_seq", "7")
    val own = tap()
    assertTrue(chat.openNotification(own))
    assertEquals("open ben 1", ready().last())
    val others = listOf(own, Intent(), tap().putExtra("uid", "cem"), tap().apply { removeExtra("message_seq") },
      tap().addFlags(Intent.FLAG_ACTIVITY_LAUNCHED_FROM_HISTORY))
    assertTrue(others.none(chat::openNotification) && sent().isEmpty())
  }

  @Test
  fun `opens links outside, and survives a phone without an app for one`() {
    for (url in listOf("https://shop.example/", "intent://x")) post("{type: link, url: '$url'}")
    assertEquals(listOf("https://shop.example/", null), List(2) { shadowOf(activity).nextStartedActivity?.dataString })
    shadowOf(activity.application).checkActivities(true)
    post("{type: link, url: 'mailto:a@shop.example'}")
    assertEquals(listOf("link_failed"), errors)
  }

  @Test
  fun `passes on the chosen files, and reports a cancelled choice`() {
    shadowOf(activity.packageManager).addOrUpdateProvider(ProviderInfo().apply {
      packageName = activity.packageName
      name = "Own"
      authority = "own"
    })
    val files = listOf("content://a/1", "content://a/2", "file:///private", "content://0@own/1").map(Uri::parse)
    val clip = ClipData.newRawUri("", files[0]).apply { files.drop(1).forEach { addItem(ClipData.Item(it)) } }
    val results = mutableListOf<List<Uri>?>()
    for (data in listOf(Intent().apply { clipData = clip }, Intent().setData(files[0]), null)) {
      shadow.webChromeClient.onShowFileChooser(web, { results.add(it?.toList()) }, SeveralFiles)
      val started = shadowOf(activity).nextStartedActivityForResult
      assertTrue(started.intent.getBooleanExtra(Intent.EXTRA_ALLOW_MULTIPLE, false))
      chat.handleActivityResult(started.requestCode, if (data == null) Activity.RESULT_CANCELED else Activity.RESULT_OK, data)
    }
    assertEquals(listOf(files.take(2), files.take(1), null), results)
  }

  @Test
  fun `grants only the microphone, only to the page, and only if the user agrees`() {
    for (agrees in listOf(false, true)) {
      val request = Capture(ORIGIN).also(shadow.webChromeClient::onPermissionRequest)
      assertNull(request.granted)
      if (agrees) shadowOf(activity.application).grantPermissions(RECORD_AUDIO)
      chat.handlePermissionsResult(shadowOf(activity).lastRequestedPermission.requestCode)
      assertEquals(agrees, request.granted)
    }
    val requests = listOf(Capture(ORIGIN), Capture("https://other.example"), Capture(ORIGIN, PermissionRequest.RESOURCE_VIDEO_CAPTURE))
    assertEquals(listOf(true, false, false), requests.onEach(shadow.webChromeClient::onPermissionRequest).map { it.granted })
  }

  @Test
  fun `finishes a logout at the next load, before the login`() {
    val results = mutableListOf<Boolean>()
    chat.logOut { results += it }
    mount()
    assertEquals(listOf("logout", "active true", "start ann true"), ready())
    chat.logOut { results += it }
    assertFalse(web.isShown)
    post("{type: logout, cleared: true, unregistered: true}")
    mount()
    assertEquals(listOf(false, true) to "active true", results to ready().first())
  }

  @Test
  @Config(sdk = [37])
  fun `makes room for the bars and the keyboard`() {
    chat.dispatchApplyWindowInsets(WindowInsets.Builder()
      .setInsets(WindowInsets.Type.systemBars(), Insets.of(0, 24, 0, 16))
      .setInsets(WindowInsets.Type.ime(), Insets.of(0, 0, 0, 300)).build())
    assertEquals(24 to 300, chat.paddingTop to chat.paddingBottom)
  }

  @Test
  fun `frees the WebView with its activity`() {
    val last = shadow
    controller.pause().stop().destroy()
    pass(60)
    assertTrue(last.wasDestroyCalled() && errors.isEmpty())
  }
}
