# Worker: billing, with Active Record and SQLite.
require "active_record"
require_relative "telemetry"

ActiveRecord::Base.establish_connection(adapter: "sqlite3", database: ":memory:")
ActiveRecord::Base.connection.create_table(:invoices) { |table| table.text(:customer, null: false) && table.integer(:total) }

class Invoice < ActiveRecord::Base
  validates :total, numericality: true
end

Billing = Struct.new(:id, :customer) do
  #+ def health
  #+   Invoice.all.each { |invoice| invoice.valid? }
  #+ end
  # fault remind: expects a row
  def remind = Invoice.find(id)

  # fault cancel: expects a row, with the same type and message as remind
  def cancel = Invoice.transaction { Invoice.find(id).destroy }

  # fault issue: a name in a numeric field
  def issue = Invoice.create!(customer: customer, total: customer)

  # fault import: a required column is not set
  def import = [id].each { |total| Invoice.create!(total: total) }

  # fault export: a misspelled method; the message shows the receiver
  def export = customer.upcas
end

begin
  Billing.new(ENV["ORDER_ID"], ENV["CUSTOMER"]).public_send(ARGV[0])
rescue => error
  record(error)
end
