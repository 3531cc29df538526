schedule:
  [billing-2, billing-2, billing-1, billing-1, billing-2, billing-2, billing-2, billing-1, billing-1, billing-1]
