# Server: a shop, on Sinatra with Sequel and PostgreSQL.
require "sequel"
require "sinatra/base"
require_relative "telemetry"

ID, CUSTOMER = ENV["ORDER_ID"].to_i, ENV["CUSTOMER"]
DB = Sequel.connect("postgres://shop@127.0.0.1:#{ENV["DATABASE_PORT"]}/postgres")

module Orders
  #+ def self.count
  #+   DB[:orders].count
  #+ end
  def self.write(&block) = DB.transaction { block.call(DB[:orders]) }

  # fault place: the ID is used twice
  def self.place = write { |orders| orders.insert(ID, CUSTOMER, 1) }

  # fault refund: a negative total, through the same helper
  def self.refund = write { |orders| orders.where(id: ID).update(total: -ID) }
end

class Shop < Sinatra::Base
  set environment: :production, dump_errors: false
  error { record(env["sinatra.error"]) }

  get("/place") { Orders.place }
  get("/refund") { Orders.refund }
  # fault owner: expects a row, in a route's block
  get("/owner") { DB[:orders].first(id: -ID)[:customer] }
  # fault baskets: a missing table, in a route's block
  get("/baskets") { DB[:baskets].where(id: ID).all }
  # fault coupons: another missing table, in another block
  get("/coupons") { DB[:coupons].where(customer: CUSTOMER).all }

  run!(bind: "127.0.0.1", port: ENV["PORT"], server: "webrick")
end
