// The SDK records no stack trace. Applications add an error's Debug form, or a backtrace in a panic hook.

pub fn record(kind: &str, message: &str, stack_trace: &str) {
    let quote = |text: &str| text.encode_utf16().map(|unit| format!("\\u{unit:04x}")).collect::<String>();
    let (kind, message, stack_trace) = (quote(kind), quote(message), quote(stack_trace));
    println!(r#"{{"exception.type":"{kind}","exception.message":"{message}","exception.stacktrace":"{stack_trace}"}}"#);
}

pub fn record_panics() {
    std::panic::set_hook(Box::new(|panic| {
        let backtrace = std::backtrace::Backtrace::force_capture();
        record("panic", panic.payload_as_str().unwrap_or_default(), &backtrace.to_string());
        std::process::exit(0);
    }));
}

pub fn setting(name: &str) -> String {
    std::env::var(name).unwrap()
}
