# Violations that only the search finds, with the reason why the search is right and verify misses them:
#
#   SERVICE:
#     INVARIANT: the reason
#
# An entry fails the comparison once the search no longer reports its violation, or verify confirms it.
{}
