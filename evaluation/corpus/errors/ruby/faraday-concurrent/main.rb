# Worker: shipping, with Faraday and concurrent-ruby.
require "concurrent"
require "faraday"
require_relative "telemetry"

class ShippingError < StandardError; end

class Carrier
  #+ def health
  #+   get("UPSTREAM_PORT", "200/ok")
  #+ end
  def get(port, path)
    Faraday.new("http://127.0.0.1:#{ENV[port]}") { |client| client.response :raise_error }.get(path).body
  rescue Faraday::Error
    raise ShippingError, "carrier failed for #{ENV["CUSTOMER"]}"
  end

  # fault label: a wrong path, wrapped
  def label = get("UPSTREAM_PORT", "404/labels/#{ENV["ORDER_ID"]}")

  # fault track: another wrong path, with the same type and message
  def track = get("UPSTREAM_PORT", "404/parcels/#{ENV["ORDER_ID"]}")

  # fault pickup: a wrong port, through the same helper
  def pickup = get("CLOSED_PORT", "pickups")

  # fault zones: the response is not JSON, in a future
  def zones = Concurrent::Promises.future { JSON.parse(get("UPSTREAM_PORT", "200/#{ENV["CUSTOMER"]}")) }.value!

  # fault rate: a missing key, in a future
  def rate = Concurrent::Promises.future { {}.fetch(ENV["CUSTOMER"].to_sym) }.value!
end

begin
  Carrier.new.public_send(ARGV[0])
rescue => error
  record(error)
end
