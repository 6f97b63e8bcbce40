<?php
// Prints an exception in the form that the SDK's recordException gives it, which resembles Java's.

/** PHP lists call sites. The SDK lists each function with the position inside it. */
function positions(Throwable $error): array
{
    $calls = $error->getTrace();
    return array_map(
        fn ($callee, $site) => "\n\tat "
            . strtr(implode('.', array_filter([$callee['class'] ?? '', $callee['function']])), '\\', '.')
            . (isset($site['file']) ? '(' . basename($site['file']) . ":{$site['line']})" : '(Unknown Source)'),
        [...$calls, ['function' => '{main}']],
        [['file' => $error->getFile(), 'line' => $error->getLine()], ...$calls],
    );
}

function describe(Throwable $error, array $outer = []): string
{
    $own = $all = positions($error);
    while ($own && end($own) === array_pop($outer)) {
        array_pop($own);
    }
    $shared = count($all) - count($own);
    return implode(': ', array_filter([strtr($error::class, '\\', '.'), $error->getMessage()]))
        . implode($own)
        . ($shared ? "\n\t... $shared more" : '')
        . ($error->getPrevious() ? "\nCaused by: " . describe($error->getPrevious(), $all) : '');
}

function record(Throwable $error): void
{
    echo json_encode([
        'exception.type' => $error::class,
        'exception.message' => $error->getMessage(),
        'exception.stacktrace' => describe($error),
    ]), "\n";
}
