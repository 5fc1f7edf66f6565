//! The scripts that the benchmarks run in the page.

/// Measures the time from the start of the page's frame callback until the main thread is free again: script, Yew
/// rendering, style, layout and paint. A message posted inside the callback is delivered once the frame's work is done.
pub(crate) const MEASURE_FRAMES: &str = "
    const [count, done] = arguments;
    const ask = window.requestAnimationFrame;
    const scripts = [], frames = [];
    const channel = new MessageChannel();
    let started = 0;
    const middle = (list) => list.sort((one, other) => one - other)[Math.floor(list.length / 2)];
    channel.port1.onmessage = () => {
      frames.push(performance.now() - started);
      if (frames.length < count) return;
      window.requestAnimationFrame = ask;
      done([middle(scripts), middle(frames)]);
    };
    window.requestAnimationFrame = (callback) => ask.call(window, (at) => {
      started = performance.now();
      callback(at);
      scripts.push(performance.now() - started);
      channel.port2.postMessage(0);
    });";

/// Records the time at which the page becomes ready.
pub(crate) const RECORD_READY_TIME: &str = "
    new MutationObserver(() => {
      const root = document.documentElement;
      if (root?.dataset.ready && !window.readyAt) window.readyAt = performance.now();
    }).observe(document, { attributes: true, subtree: true, attributeFilter: ['data-ready'] });";

/// Pans the diagram back and forth on every frame. Returns the frame rate and the median work per frame.
pub(crate) const PAN: &str = "
    const [count, done] = arguments;
    const canvas = document.querySelector('.diagram-canvas');
    const times = []; let frames = 0, begun = performance.now();
    const middle = (list) => list.sort((one, other) => one - other)[Math.floor(list.length / 2)];
    const step = () => {
      if (++frames > count) { done([count * 1000 / (performance.now() - begun), middle(times)]); return; }
      const before = performance.now();
      const deltaY = frames % 100 < 50 ? 90 : -85;
      canvas.dispatchEvent(new WheelEvent('wheel', { deltaY, cancelable: true, bubbles: true }));
      times.push(performance.now() - before);
      requestAnimationFrame(step);
    };
    requestAnimationFrame(step);";

/// Zooms out to draw all events at once, the diagram's worst case.
pub(crate) const ZOOM_OUT: &str = "
    const canvas = document.querySelector('.diagram-canvas');
    const wheel = { deltaY: 4000, ctrlKey: true, cancelable: true, bubbles: true };
    canvas.dispatchEvent(new WheelEvent('wheel', wheel)); return 0;";

/// Uploads a text as a history file and waits for the verdicts. Returns the longest task and the total time.
pub(crate) const OPEN_FILE: &str = "
    const [text, done] = arguments;
    let longest = 0;
    const record = (tasks) => { for (const task of tasks) longest = Math.max(longest, task.duration); };
    const observer = new PerformanceObserver((list) => record(list.getEntries()));
    observer.observe({ type: 'longtask' });
    const files = new DataTransfer();
    files.items.add(new File([text], 'history.edn'));
    const field = document.getElementById('own-file');
    field.files = files.files;
    const begun = performance.now();
    field.dispatchEvent(new Event('change', { bubbles: true }));
    const look = () => {
      const now = performance.now();
      if (!document.querySelector('#own-history .verdicts')) return requestAnimationFrame(look);
      // By the next frame, the one that lays out the verdicts has been recorded too.
      requestAnimationFrame(() => {
        record(observer.takeRecords());
        done([longest, now - begun]);
      });
    };
    look();";

/// Resolves once no resource has finished loading for three seconds, twice as long as the page delays its background loads.
pub(crate) const NETWORK_IDLE: &str = "
    const done = arguments[0];
    let timer = setTimeout(done, 3000);
    new PerformanceObserver(() => {
      clearTimeout(timer);
      timer = setTimeout(done, 3000);
    }).observe({ type: 'resource' });";

/// Moves the cursor to the first event of the tenth of the track that has the most events.
pub(crate) const SEEK_BUSIEST: &str = "
    const done = arguments[0];
    const press = (key) => document.querySelector('.scrubber')
      .dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true }));
    const stepsAfter = async (key) => {
      press(key);
      await new Promise(requestAnimationFrame);
      return Number(document.documentElement.dataset.steps);
    };
    (async () => {
      const counts = [];
      let later = await stepsAfter('End');
      while (document.documentElement.dataset.time !== '0') {
        const earlier = await stepsAfter('PageDown');
        counts.push(later - earlier);
        later = earlier;
      }
      const pages = counts.lastIndexOf(Math.max(...counts)) + 1;
      for (const key of ['End', ...Array(pages).fill('PageDown')]) press(key);
      done(await stepsAfter('ArrowRight'));
    })();";

/// Runs `RaftScope` until it has a leader.
pub(crate) const ELECT_IN_RAFTSCOPE: &str = "
    while (!state.current.servers.some((server) => server.state === 'leader')) state.seek(state.current.time + 1000);";

/// Types each query into the search field, a character at a time. Returns the median and the longest time from an `input`
/// event to the end of the frame that shows its results.
pub(crate) const TYPE_QUERIES: &str = "
    const [queries, done] = arguments;
    const field = document.querySelector('.catalog-search input');
    const painted = () => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
    const times = [];
    (async () => {
      for (const query of queries) {
        for (let length = 1; length <= query.length; length++) {
          const begun = performance.now();
          field.value = query.slice(0, length);
          field.dispatchEvent(new Event('input', { bubbles: true }));
          await painted();
          times.push(performance.now() - begun);
        }
      }
      times.sort((one, other) => one - other);
      done([times[times.length >> 1], times.at(-1)]);
    })();";

/// Chooses a challenge, drops a list with 500 copies of a link, and returns the time until its grades are shown.
pub(crate) const GRADE: &str = "const [id, link, done] = arguments, list = document.querySelector('select');
    list.value = id;
    list.dispatchEvent(new Event('change', { bubbles: true }));
    const dataTransfer = new DataTransfer(), start = performance.now();
    dataTransfer.items.add(new File([Array.from({ length: 500 }, (_, row) => `${row},${link}\\n`).join('')], 'class.csv'));
    document.querySelector('.course-drop').dispatchEvent(new DragEvent('drop', { bubbles: true, cancelable: true, dataTransfer }));
    const look = () => (document.querySelector('.course-grades') ? done(performance.now() - start) : setTimeout(look, 20));
    look();";
