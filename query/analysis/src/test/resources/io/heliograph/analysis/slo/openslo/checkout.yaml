# The SLOs of the checkout service.
apiVersion: openslo/v1
kind: SLO
metadata:
  name: checkout
  displayName: Checkout availability
  labels:
    team: [shop, payments]
    cost-centre: "17"
spec:
  description: Orders can be placed.
  service: checkout
  indicatorRef: checkout-errors
  timeWindow:
    - duration: 1M
      isRolling: false
      calendar:
        startTime: 2026-01-01 09:30:00
        timeZone: America/New_York
  budgetingMethod: Occurrences
  objectives:
    - target: 0.9995
  alertPolicies:
    - alertPolicyRef: fast-burn
---
apiVersion: openslo/v1
kind: SLI
metadata:
  name: checkout-errors
spec:
  ratioMetric:
    counter: true
    bad:
      metricSource:
        metricSourceRef: metrics
        spec:
          query: sum(orders_total{code=~"5.."})
    total:
      metricSource:
        metricSourceRef: metrics
        spec:
          query: |
            sum(
              orders_total
            )
---
apiVersion: openslo/v1
kind: DataSource
metadata:
  name: metrics
spec:
  type: Prometheus
---
apiVersion: openslo/v1
kind: AlertPolicy
metadata:
  name: fast-burn
spec:
  alertWhenBreaching: true
  conditions:
    - kind: AlertCondition
      metadata:
        name: fast
      spec:
        severity: page
        condition:
          kind: burnrate
          op: gt
          threshold: 10
          lookbackWindow: 2h
          alertAfter: 5m
