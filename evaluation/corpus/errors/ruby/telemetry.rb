# Prints an exception in the form that the SDK's record_exception gives it.
require "json"

$stdout.sync = true

def record(error)
  puts JSON.generate("exception.type": error.class.name, "exception.message": error.message,
                     "exception.stacktrace": error.full_message(highlight: false, order: :top))
end
